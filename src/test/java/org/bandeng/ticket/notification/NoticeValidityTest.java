package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeValidityTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # dropped              | later            | tells it all
            dispatched             | accepted         | true
            accepted               | waiting-parts    | false
            work-passed-on         | work-unassigned  | false
            work-passed-on         | work-offered     | true
            reopened               | escalated        | false
            relocated              | accepted         | false
            relocated              | relocated        | true
            deadline-changed       | deadline-changed | true
            appointment-reassigned | withdrawn        | false
            appointment-agreed     | resolved         | true
            appointment-agreed     | present-state    | true
            """)
    void thePresentStateFollowsUnlessLaterNewsTellsItAll(String dropped, String later, boolean superseded) {
        assertThat(NoticeValidity.isSuperseded(dropped, List.of(later))).isEqualTo(superseded);
    }
}
