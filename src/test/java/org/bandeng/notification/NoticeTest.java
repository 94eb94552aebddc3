package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NoticeTest {

    @Test
    void aCollectionFillsOneLinePerElement() {
        assertThat(Notice.of("decided").with("measures", List.of("装灯", "修路")).facts())
                .containsEntry("measures", "装灯\n修路");
    }

    @Test
    void oneRecipientsFactsDoNotReachAnother() {
        Notice shared = Notice.of("invited").with("title", "停车");
        assertThat(shared.with("name", "张阿姨").facts()).containsOnlyKeys("title", "name");
        assertThat(shared.facts()).containsOnlyKeys("title");
    }

    @Test
    void anAlarmStaysConfidentialAndUrgentWhenExtended() {
        Notice alarm = Notice.of("visit-call")
                .asConfidential()
                .urgent()
                .with("name", "张阿姨")
                .asking(ChatQuestion.choice("visit", 1));
        assertThat(alarm.confidential()).isTrue();
        assertThat(alarm.reserve()).isZero();
    }
}
