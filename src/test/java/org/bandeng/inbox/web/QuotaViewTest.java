package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.time.Clock;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.OpenId;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.QuotaStatus;
import org.bandeng.support.SampleTown;
import org.bandeng.ui.Times;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaViewTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | true | 3 | 11-23 18:00 | open | 3 | 18:00
            false | true | 0 | 11-23 18:00 | used-up | 0 | 18:00
            false | true | 0 |  | closed | 0 | ''
            false | false | 3 | 11-23 18:00 | unfollowed | 0 | ''
            true | false | 3 | 11-23 18:00 | erased | 0 | ''
            """)
    void tellsStaffWhetherAReplyCanArrive(
            boolean erased, boolean follows, int left, String until, String kind, int shownLeft, String shownUntil) {
        Resident resident = new Resident(
                new ResidentId(1), new OpenId("o-zhang"), "", follows, null, "", null, erased, false, false);
        QuotaStatus quota = new QuotaStatus(follows, left, at(until), Map.of(), Set.of());
        assertThat(QuotaView.of(resident, quota, new Times(Clock.fixed(at("11-23 09:00"), SampleTown.ZONE))))
                .extracting(QuotaView::kind, QuotaView::left, QuotaView::until)
                .containsExactly(kind, shownLeft, shownUntil);
    }
}
