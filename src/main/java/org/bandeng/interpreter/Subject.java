package org.bandeng.interpreter;

import java.time.Duration;
import java.util.Optional;
import org.bandeng.notification.ChatQuestion;

/** What a person last wrote about, or the last message of ours that reached them. Their next words belong to it. */
public sealed interface Subject {

    /** A person's own subject lasts while they keep writing, with gaps up to this. */
    Duration GAP = Duration.ofMinutes(10);

    /** A message of ours is the subject until they answer, and at most this long. */
    Duration OURS = Duration.ofDays(1);

    /** Returns whether we have raised it, and the person has not written since. */
    boolean ours();

    /** The report that is being taken. */
    record OfReport(OpenQuestion.OfDialog asked, boolean ours) implements Subject {}

    /** A ticket, with its survey. */
    record OfTicket(KnownTicket ticket, boolean ours) implements Subject {}

    /** A feature's message, such as an invitation or a request to move a car. */
    record OfFeature(ChatQuestion question, boolean ours) implements Subject {}

    /** Returns empty if nothing is being talked about. An emergency and an assignee's job have their own rules. */
    static Optional<Subject> of(Message message, Situation situation) {
        if (situation.hasOwnRules()) {
            return Optional.empty();
        }
        if (situation.isTakingReport()) {
            // After a longer silence, the last word was our reminder.
            return situation
                    .dialogQuestion()
                    .map(asked -> new OfReport(asked, asked.age().compareTo(GAP) > 0));
        }
        Optional<Situation.Latest> latest = Optional.ofNullable(situation.latest())
                .filter(last -> last.age().compareTo(last.ours() ? OURS : GAP) <= 0);
        Optional<OfTicket> ticket = situation.reported().stream()
                .filter(each -> each.lastWord() != KnownTicket.LastWord.PAST || isContinued(each, latest))
                .findFirst()
                .filter(each -> !each.urgent() && (each.isOpen() || each.surveyed() != null))
                .map(each -> new OfTicket(each, each.lastWord() == KnownTicket.LastWord.OURS))
                .filter(about ->
                        about.ticket.isToldWithin(about.ours ? OURS : GAP) || isContinued(about.ticket, latest));
        return latest.filter(last ->
                        ticket.filter(about -> comesFirst(about, last, message)).isEmpty())
                .flatMap(last ->
                        Optional.ofNullable(last.question()).<Subject>map(asked -> new OfFeature(asked, last.ours())))
                .or(() -> ticket);
    }

    /**
     * An announcement may arrive with a receipt, while the person is still describing their problem. A topic's messages are mostly
     * replies, so the person has moved on.
     */
    private static boolean comesFirst(OfTicket about, Situation.Latest last, Message message) {
        boolean interrupts = last.question() != null
                && last.question().type() == ChatQuestion.Type.NONE
                && !last.question().isAboutTopic()
                && !about.ours
                && !QuestionForms.isQuestion(message.text());
        return interrupts || (!last.ours() && about.ticket.told().compareTo(last.age()) < 0);
    }

    private static boolean isContinued(KnownTicket ticket, Optional<Situation.Latest> latest) {
        return latest.filter(last -> last.ticket().equals(ticket.number())).isPresent();
    }
}
