package org.bandeng.notification;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.AccessLevel;
import lombok.With;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.notification.staff.StaffMessages;
import org.jspecify.annotations.Nullable;

/**
 * A message to a resident.
 *
 * @param author the kind of sender
 * @param staff the sending staff member, if any
 * @param text empty for a picture
 * @param options the optional attributes
 * @param delay how long the webhook may claim it as a passive reply before it is pushed
 */
public record OutgoingMessage(
        ResidentId resident,
        Author author,
        @Nullable StaffId staff,
        String text,
        Options options,
        Duration delay,
        Priority priority) {

    /** Returns a copy that leaves the last message of the quota for an emergency. An urgent message stays urgent. */
    public OutgoingMessage keepingReserve() {
        return priority == Priority.URGENT ? this : with(Priority.LOW);
    }

    /** Returns a copy with {@link Priority#URGENT}. Use it only for danger to people. */
    public OutgoingMessage urgent() {
        return with(Priority.URGENT);
    }

    /** Returns a copy that is about a colleague's work, so that it gets their link and may go through 企业微信. */
    public OutgoingMessage toStaff(StaffId recipient) {
        Map<String, String> facts = new HashMap<>(options.facts());
        facts.put(StaffMessages.RECIPIENT, String.valueOf(recipient.value()));
        return new OutgoingMessage(resident, author, staff, text, options.withFacts(facts), delay, priority);
    }

    private OutgoingMessage with(Priority other) {
        return new OutgoingMessage(resident, author, staff, text, options, delay, other);
    }

    /** The kind of sender. */
    public enum Author {
        BOT,
        STAFF,
        SYSTEM
    }

    /**
     * The optional attributes of a message.
     *
     * @param notice the notice's name; empty for a bot reply
     * @param facts the values available to a template message
     * @param choices the captions of tappable answers by id, in display order
     * @param media our id of the picture to send
     * @param ticketId the related ticket
     * @param version the version of the ticket event that it announces; each event is announced once
     * @param replyTo the inbound message that it answers
     * @param important whether a home visit is needed if it cannot be delivered
     * @param aiMade whether the text is AI-generated
     */
    public record Options(
            String notice,
            @With(AccessLevel.PRIVATE) Map<String, String> facts,
            Map<String, String> choices,
            @Nullable Long media,
            @Nullable Long ticketId,
            @Nullable Integer version,
            @Nullable Long replyTo,
            boolean important,
            boolean aiMade) {}

    /**
     * Creates a bot reply.
     *
     * @param choices the captions of tappable answers by id, for channels that support them
     * @param replyTo the inbound message that it answers; 0 if there is none
     */
    public static OutgoingMessage reply(
            ResidentId resident, String text, Map<String, String> choices, long replyTo, Duration delay) {
        Long answers = replyTo == 0 ? null : replyTo;
        Options options = new Options("", Map.of(), choices, null, null, null, answers, false, false);
        return new OutgoingMessage(resident, Author.BOT, null, text, options, delay, Priority.NORMAL);
    }

    /**
     * Creates a notification about a ticket event.
     *
     * @param important whether staff must visit or phone if it cannot be delivered
     */
    public static OutgoingMessage ofEvent(
            ResidentId resident,
            String notice,
            Map<String, String> facts,
            String text,
            Map<String, String> choices,
            long ticketId,
            int version,
            boolean important) {
        Options options = new Options(notice, facts, choices, null, ticketId, version, null, important, false);
        return new OutgoingMessage(resident, Author.SYSTEM, null, text, options, Duration.ZERO, Priority.NORMAL);
    }

    /** Creates a picture message that accompanies the notification about a ticket event. */
    public static OutgoingMessage pictureOfEvent(
            ResidentId resident, String notice, long picture, long ticketId, int version) {
        Options options = new Options(notice, Map.of(), Map.of(), picture, ticketId, version, null, false, false);
        return new OutgoingMessage(resident, Author.SYSTEM, null, "", options, Duration.ZERO, Priority.NORMAL);
    }

    /** Creates a text or picture message from a staff member. */
    public static OutgoingMessage fromStaff(ResidentId resident, StaffId staff, String text, Options options) {
        return new OutgoingMessage(resident, Author.STAFF, staff, text, options, Duration.ZERO, Priority.NORMAL);
    }

    /** Creates a system notification. */
    public static OutgoingMessage ofSystem(ResidentId resident, String notice, String text) {
        Options options = new Options(notice, Map.of(), Map.of(), null, null, null, null, false, false);
        return new OutgoingMessage(resident, Author.SYSTEM, null, text, options, Duration.ZERO, Priority.NORMAL);
    }

    String kind() {
        if (options.media() != null) {
            return "image";
        }
        return options.choices().isEmpty() ? "text" : "menu";
    }

    @Nullable String storedChoices() {
        return serializeChoices(options.choices());
    }

    /** Serializes tappable answers for the database. Returns null if there are none. */
    public static @Nullable String serializeChoices(Map<String, String> choices) {
        List<String> lines = choices.entrySet().stream()
                .map(each -> each.getKey() + "\t" + each.getValue().replaceAll("\\R", " "))
                .toList();
        return lines.isEmpty() ? null : String.join("\n", lines);
    }
}
