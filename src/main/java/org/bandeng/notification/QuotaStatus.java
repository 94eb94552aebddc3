package org.bandeng.notification;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a resident can be reached at one moment.
 *
 * @param followed whether they follow the account at all
 * @param serviceLeft customer-service messages that are still allowed; 0: none
 * @param serviceUntil until when; null: not at all
 * @param subscriptions what is left of subscriptions, by template
 * @param refused the templates that the resident takes nothing with
 */
public record QuotaStatus(
        boolean followed,
        int serviceLeft,
        @Nullable Instant serviceUntil,
        Map<String, Integer> subscriptions,
        Set<String> refused) {

    public QuotaStatus {
        subscriptions = Map.copyOf(subscriptions);
        refused = Set.copyOf(refused);
    }

    /** The same with the templates of another status, too. */
    QuotaStatus and(QuotaStatus other) {
        Map<String, Integer> left = new HashMap<>(subscriptions);
        left.putAll(other.subscriptions);
        Set<String> none = new HashSet<>(refused);
        none.addAll(other.refused);
        return new QuotaStatus(followed, serviceLeft, serviceUntil, left, none);
    }

    /** Whether a free text arrives now. */
    public boolean takesText() {
        return followed && serviceLeft > 0;
    }

    /**
     * The open ways for a notice, best first.
     *
     * @param declared the ways that its templates offer
     */
    public List<DeliveryRoute> open(List<DeliveryRoute> declared) {
        return open(declared, 0);
    }

    /** The same for a notice that must leave some customer-service messages unused. */
    List<DeliveryRoute> open(List<DeliveryRoute> declared, int reserve) {
        if (!followed) {
            return List.of();
        }
        List<DeliveryRoute> open = new ArrayList<>();
        if (serviceLeft > reserve) {
            open.add(DeliveryRoute.SERVICE);
        }
        declared.stream().filter(this::isOpen).forEach(open::add);
        return open;
    }

    private boolean isOpen(DeliveryRoute route) {
        return !refused.contains(route.templateId())
                && (route.channel() == Channel.TEMPLATE || subscriptions.getOrDefault(route.templateId(), 0) > 0);
    }

    /** Why nothing is open, in a few words for the staff. */
    String whyClosed() {
        if (!followed) {
            return "the resident does not follow the account";
        }
        if (serviceLeft > 0) {
            return "the last customer-service message is kept for urgent notices, and no template fits";
        }
        return serviceUntil == null
                ? "no customer-service window is open, and no template fits"
                : "all customer-service messages of this window are used up, and no template fits";
    }
}
