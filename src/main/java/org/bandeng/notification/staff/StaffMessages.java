package org.bandeng.notification.staff;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.Delivery;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.PendingMessage;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Gives a message for a colleague its route through 企业微信 and its personal link. Whoever has the link acts in their name, so it is made for sending and never
 * stored: neither a copy of the database nor their conversation in the inbox shows it.
 */
@Component
@RequiredArgsConstructor
public class StaffMessages {

    /** The fact that marks a message as one about work. Its value is the recipient's staff id. */
    public static final String RECIPIENT = "to.staff";

    /** The fact that marks a question, which is answered in the official account. */
    public static final String ASKS = "to.answer";

    /** The fact that a tap on a template message opens. */
    private static final String PAGE = "page";

    /** Of the 2048 bytes of a text, this leaves room for numbered choices. */
    private static final int LONGEST_BYTES = 1800;

    private final ObjectProvider<WorkLinks> links;
    private final StaffChannel channel;
    private final StaffContacts contacts;
    private final StaffRepository staff;
    private final MaskedNumbers maskedNumbers;
    private final NoticeSource texts;

    public static boolean isForStaff(PendingMessage message) {
        return message.facts().containsKey(RECIPIENT);
    }

    /** Returns the facts that tell a colleague what and where, for a template that stands in for the message. None for a resident. */
    public static Map<String, String> directionsIn(PendingMessage message) {
        return Stream.of(RECIPIENT, NoticeTemplates.LABEL_PREFIX, NoticeTemplates.PLACE, PAGE)
                .filter(name -> isForStaff(message) && message.facts().containsKey(name))
                .collect(Collectors.toMap(name -> name, name -> message.facts().getOrDefault(name, "")));
    }

    /** Returns whom a message about work is for; empty for any other message. */
    private static Optional<StaffId> recipientOf(PendingMessage message) {
        return Optional.ofNullable(message.facts().get(RECIPIENT)).map(id -> new StaffId(Long.parseLong(id)));
    }

    /** Returns the message with the link to its ticket, or as it is if there is none. */
    public Mono<PendingMessage> withLink(PendingMessage message) {
        String ticket = message.facts().getOrDefault("ticket.number", "");
        return Mono.justOrEmpty(recipientOf(message))
                .filter(member -> !ticket.isEmpty())
                .flatMap(member -> links.getObject().linkTo(member, Long.parseLong(ticket)))
                .map(page -> message.withFact(PAGE, page)
                        .withText(endingIn(texts.notices().render("job-page", Map.of(PAGE, page)), message.text())))
                .defaultIfEmpty(message);
    }

    /** Returns whether a recipient is a colleague who gets app messages. */
    public Mono<Boolean> usesWeCom(ResidentId recipient) {
        return channel.isConnected()
                ? staff.findByResident(recipient)
                        .map(member -> member.weCom() != null)
                        .defaultIfEmpty(false)
                : Mono.just(false);
    }

    /** Like {@link #usesWeCom}, but false while the calls fail. */
    public Mono<Boolean> reachesNow(ResidentId recipient) {
        return channel.isDown() ? Mono.just(false) : usesWeCom(recipient);
    }

    /** Returns the official account's open routes with that of 企业微信, if the recipient has it. */
    public Mono<List<DeliveryRoute>> routesFor(PendingMessage message, List<DeliveryRoute> open) {
        // After an unconfirmed template message, only the same one is safe from duplicates.
        boolean free = message.templateId().isEmpty() || message.urgent();
        return Mono.justOrEmpty(recipientOf(message))
                .filter(member -> free && channel.isConnected())
                .flatMap(contacts::weComUser)
                .map(user -> {
                    List<DeliveryRoute> all = new ArrayList<>(open);
                    all.add(needsChat(message) ? open.indexOf(DeliveryRoute.SERVICE) + 1 : 0, DeliveryRoute.WECOM);
                    return List.copyOf(all);
                })
                .defaultIfEmpty(open);
    }

    /** Nobody reads replies in 企业微信. So a question without a page is best asked where it can be answered with a tap. */
    private static boolean needsChat(PendingMessage message) {
        return message.facts().containsKey(ASKS)
                || (!message.choices().isEmpty() && !message.facts().containsKey(PAGE));
    }

    /** Makes one attempt through 企业微信. */
    public Mono<Delivery.Outcome> deliver(PendingMessage message) {
        PendingMessage worded = needsChat(message)
                ? message.withText(endingIn(texts.notices().render("wecom-answer", Map.of()), message.text()))
                : message;
        return Mono.justOrEmpty(recipientOf(message))
                .flatMap(contacts::weComUser)
                .flatMap(user -> maskedNumbers.complete(worded).flatMap(complete -> channel.send(user, complete)))
                .defaultIfEmpty(new Delivery.Outcome.Closed(
                        "the recipient no longer has 企业微信", MessageQuota.ClosedReason.NO_RIGHT));
    }

    /** Appends a line. A long text is cut, so that the platform's limit does not cut off the line. */
    static String endingIn(String line, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int room = Math.max(0, LONGEST_BYTES - line.getBytes(StandardCharsets.UTF_8).length);
        // The cut may fall inside a character, whose remains are decoded as U+FFFD.
        String start = bytes.length <= room
                ? text
                : new String(bytes, 0, room, StandardCharsets.UTF_8).replace("\uFFFD", "") + "…";
        return start + "\n" + line;
    }
}
