package org.bandeng.notification;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a resident's message quota.
 *
 * @param followed whether the resident follows the account
 * @param serviceLeft the number of remaining customer-service messages
 * @param serviceUntil the end of the messaging window; null if none is open
 * @param subscriptions the remaining subscription messages, by template
 * @param refused the templates that the resident has refused
 * @param denied the channels that the account may not use for anybody
 */
public record QuotaStatus(
        boolean followed,
        int serviceLeft,
        @Nullable Instant serviceUntil,
        Map<String, Integer> subscriptions,
        Set<String> refused,
        Set<Channel> denied) {

    public QuotaStatus {
        subscriptions = Map.copyOf(subscriptions);
        refused = Set.copyOf(refused);
        denied = Set.copyOf(denied);
    }

    /** Creates the status for an account that may use every channel. */
    public QuotaStatus(
            boolean followed,
            int serviceLeft,
            @Nullable Instant serviceUntil,
            Map<String, Integer> subscriptions,
            Set<String> refused) {
        this(followed, serviceLeft, serviceUntil, subscriptions, refused, Set.of());
    }

    /** Returns a copy without the channels that the account may not use. */
    QuotaStatus limitedTo(AccountChannels account) {
        Set<Channel> missing = Stream.of(Channel.values())
                .filter(channel -> !account.offers(channel))
                .collect(Collectors.toSet());
        return new QuotaStatus(
                followed, account.onlyReplies() ? 0 : serviceLeft, serviceUntil, subscriptions, refused, missing);
    }

    /** Returns whether the account can say something only in reply to a message. */
    public boolean onlyReplies() {
        return denied.contains(Channel.SERVICE);
    }

    /** Returns a copy that also has the templates of another status. */
    QuotaStatus merge(QuotaStatus other) {
        Map<String, Integer> left = new HashMap<>(subscriptions);
        left.putAll(other.subscriptions);
        Set<String> none = new HashSet<>(refused);
        none.addAll(other.refused);
        return new QuotaStatus(followed, serviceLeft, serviceUntil, left, none, denied);
    }

    QuotaStatus withoutRefusals() {
        return new QuotaStatus(followed, serviceLeft, serviceUntil, subscriptions, Set.of(), denied);
    }

    /** Returns whether free text can be sent now. */
    public boolean allowsText() {
        return followed && serviceLeft > 0;
    }

    /**
     * Returns the open routes for a notice, best first.
     *
     * @param declared the routes of its templates
     */
    public List<DeliveryRoute> open(List<DeliveryRoute> declared) {
        return open(declared, 0);
    }

    /** Returns the open routes for a notice that must leave some customer-service messages unused. */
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
        return !denied.contains(route.channel())
                && !refused.contains(route.templateId())
                && (route.channel() == Channel.TEMPLATE || subscriptions.getOrDefault(route.templateId(), 0) > 0);
    }

    /** Returns a short explanation for staff of why no route is open. */
    String whyClosed() {
        if (!followed) {
            return "the resident does not follow the account";
        }
        if (onlyReplies()) {
            return "the account may only reply, so it goes with the reply to the next message";
        }
        if (serviceLeft > 0) {
            return "the last customer-service messages are kept for urgent notices and results, and no template fits";
        }
        return serviceUntil == null
                ? "no customer-service window is open, and no template fits"
                : "all customer-service messages of this window are used up, and no template fits";
    }
}
