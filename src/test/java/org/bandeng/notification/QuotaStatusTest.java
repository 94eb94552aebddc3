package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaStatusTest {

    private static final DeliveryRoute SUBSCRIPTION = new DeliveryRoute(Channel.SUBSCRIBE, "progress");
    private static final DeliveryRoute TEMPLATE = new DeliveryRoute(Channel.TEMPLATE, "result");
    private static final List<DeliveryRoute> DECLARED = List.of(SUBSCRIPTION, TEMPLATE);

    @Test
    void prefersFreeTextToTemplates() {
        assertThat(quota(true, 1, 1).open(DECLARED)).containsExactly(DeliveryRoute.SERVICE, SUBSCRIPTION, TEMPLATE);
    }

    @Test
    void nothingReachesAResidentWhoUnfollowed() {
        assertThat(quota(false, 5, 1).open(DECLARED)).isEmpty();
        assertThat(quota(false, 5, 1).allowsText()).isFalse();
    }

    @Test
    void onlyTemplateMessagesNeedNoQuota() {
        assertThat(quota(true, 0, 0).open(DECLARED)).containsExactly(TEMPLATE);
    }

    @Test
    void aRefusalOutweighsRemainingSubscriptions() {
        assertThat(quota(true, 0, 3, "progress", "result").open(DECLARED)).isEmpty();
    }

    @Test
    void leavesTheReservedMessageUnused() {
        assertThat(quota(true, 2, 0).open(List.of(), 1)).containsExactly(DeliveryRoute.SERVICE);
        assertThat(quota(true, 1, 0).open(List.of(), 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 5 | 11-25 09:00 | does not follow
            true  | 1 | 11-25 09:00 | kept for urgent notices
            true  | 0 | 11-25 09:00 | used up
            true  | 0 |             | no customer-service window
            """)
    void tellsStaffWhyNothingCanBeSent(boolean followed, int left, String until, String reason) {
        assertThat(new QuotaStatus(followed, left, at(until), Map.of(), Set.of()).whyClosed())
                .contains(reason);
    }

    private static QuotaStatus quota(boolean followed, int messages, int subscriptions, String... refused) {
        return new QuotaStatus(
                followed, messages, at("11-25 09:00"), Map.of("progress", subscriptions), Set.of(refused));
    }
}
