package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeSourceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {text}⏎请到{place}开会 | 地点改了。 | 地点改了。⏎请到活动室开会
            请到{place}开会⏎{text} | 地点改了。 | 请到活动室开会⏎地点改了。
            请到{place}开会        | 地点改了。 | 地点改了。⏎请到活动室开会
            请到{place}开会        | ''         | 请到活动室开会
            """)
    void aLeadStandsOnceInAnyWording(String wording, String changes, String sent) {
        NoticeSource source =
                () -> new NotificationTexts(Map.of("topic-meeting", new Template(wording.replace('⏎', '\n'))));
        Notice invitation = Notice.of("topic-meeting")
                .with("place", "活动室")
                .with("text", changes)
                .with(Notice.LEAD, changes);

        assertThat(source.render(invitation).text()).isEqualTo(sent.replace('⏎', '\n'));
    }
}
