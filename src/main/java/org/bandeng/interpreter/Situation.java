package org.bandeng.interpreter;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lombok.With;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;
import org.jspecify.annotations.Nullable;

/**
 * What a clerk would know before reading a message.
 *
 * @param dialog the resident's open, queued and paused dialogs
 * @param questions the open questions of confirmations, dialogs and features, newest first
 * @param tickets the sender's own, followed and assigned tickets, the one that they heard of last first
 * @param emergency the emergency that the sender has reported in the last hours, if its ticket is open
 * @param asked the question that the bot has just answered; empty after any other message
 * @param latest with the tickets, it gives the {@link Subject}
 */
public record Situation(
        Scripts scripts,
        NotificationTexts texts,
        @With Sender sender,
        ConversationState dialog,
        @With List<OpenQuestion> questions,
        List<KnownTicket> tickets,
        @Nullable Emergency emergency,
        String asked,
        Subject.@Nullable Latest latest) {

    public Situation {
        questions = List.copyOf(questions);
        tickets =
                tickets.stream().sorted(Comparator.comparing(KnownTicket::told)).toList();
    }

    /**
     * Who writes.
     *
     * @param staff whether the sender is a colleague, who may write about their work
     * @param withStaff whether staff have the conversation
     */
    public record Sender(boolean staff, boolean withStaff) {}

    /**
     * An emergency that the sender has reported.
     *
     * @param calledOff whether they have confirmed that it is over
     */
    public record Emergency(String kind, KnownTicket ticket, boolean calledOff) {

        /** For this long, words that name no other matter are about the emergency. */
        public static final Duration SAME_TALK = Duration.ofHours(3);
    }

    /** Changes what the sender has written before, and the options of features, which they may repeat. */
    public Situation withWordsChanged(UnaryOperator<String> change) {
        UnaryOperator<KnownTicket> ofTicket = ticket -> ticket.withWords(change.apply(ticket.words()));
        return new Situation(
                scripts,
                texts,
                sender,
                dialog,
                questions.stream().map(question -> changed(question, change)).toList(),
                tickets.stream().map(ofTicket).toList(),
                emergency == null
                        ? null
                        : new Emergency(emergency.kind, ofTicket.apply(emergency.ticket), emergency.calledOff),
                change.apply(asked),
                latest);
    }

    private static OpenQuestion changed(OpenQuestion question, UnaryOperator<String> change) {
        if (question instanceof OpenQuestion.OfConfirmation asked) {
            return new OpenQuestion.OfConfirmation(
                    asked.waiting().withWords(change.apply(asked.waiting().words())));
        }
        return question instanceof OpenQuestion.OfDialog asked
                ? asked.withOpening(change.apply(asked.opening()))
                : RecordTexts.change(question, change);
    }

    /** Returns the newest open question of a source. */
    public Optional<OpenQuestion> question(OpenQuestion.Source source) {
        for (OpenQuestion question : questions) {
            if (question.source() == source) {
                return Optional.of(question);
            }
        }
        return Optional.empty();
    }

    /** Returns the open confirmation, if it is of this kind. */
    public Optional<Confirmation> confirmation(Confirmation.Kind kind) {
        return question(OpenQuestion.Source.CONFIRMATION)
                .map(question -> ((OpenQuestion.OfConfirmation) question).waiting())
                .filter(waiting -> waiting.kind() == kind);
    }

    /** Returns the open question of a script. */
    public Optional<OpenQuestion.OfDialog> dialogQuestion() {
        return question(OpenQuestion.Source.DIALOG).map(OpenQuestion.OfDialog.class::cast);
    }

    /** Returns the script whose question is open. */
    public Optional<Script> askingScript() {
        return question(OpenQuestion.Source.DIALOG).flatMap(question -> scripts.named(question.script()));
    }

    /** Returns whether the script for an event has asked the open question. */
    public boolean isAskedBy(String event) {
        return askingScript()
                .filter(script -> script.head().events().contains(event))
                .isPresent();
    }

    /** Returns whether the bot is taking a report that is not registered yet. */
    public boolean isTakingReport() {
        return askingScript()
                        .filter(script -> script.opensTicket() || script.isFallback())
                        .isPresent()
                && !isAskedBy("emergency");
    }

    /** Returns whether the open question is the follow-up script's only yes-or-no question: whether to reopen a ticket. */
    public boolean isAskedToReopen() {
        return isAskedBy("follow-up")
                && dialogQuestion()
                        .filter(question -> question.type().equals("yes-no"))
                        .isPresent();
    }

    /** Returns whether a command starts a script that opens a ticket. */
    public boolean startsReport(Command command) {
        return command instanceof DialogCommand.Start start
                && scripts.named(start.script()).filter(Script::opensTicket).isPresent();
    }

    /** Returns the tickets that the sender has reported or follows. */
    public List<KnownTicket> reported() {
        return tickets.isEmpty()
                ? tickets
                : tickets.stream().filter(ticket -> !ticket.isAssigned()).toList();
    }

    /** Returns the open ticket that the sender has heard of last, if that was within the given time. */
    public Optional<KnownTicket> openTicketWithin(Duration time) {
        return reported().stream()
                .filter(ticket -> ticket.isOpen() && ticket.isToldWithin(time))
                .findFirst();
    }

    /** Returns the sender's own open tickets, latest first. */
    public List<KnownTicket> ownOpenTickets() {
        return tickets.stream()
                .filter(ticket -> ticket.isOwn() && ticket.isOpen())
                .toList();
    }

    /** Returns the ticket of the sender's emergency, or of an older one that staff have not ended. */
    public Optional<KnownTicket> openAlarm() {
        return emergency != null
                ? Optional.of(emergency.ticket())
                : ownOpenTickets().stream().filter(KnownTicket::urgent).findFirst();
    }

    /** Reads the words that began an emergency which has no ticket, because its place is still being asked about. */
    public Optional<Triage> unregisteredAlarm(TextAnalyses analyses) {
        DialogFrame top = dialog.top();
        boolean registered = top == null ? emergency != null : top.answers().containsKey("ticket.number");
        return dialogQuestion()
                .filter(any -> !registered && isAskedBy("emergency"))
                .map(asked -> Triage.of(asked.opening(), analyses));
    }

    /** Returns the one ticket whose number the message names. A room can have the same number. */
    public Optional<KnownTicket> ticketNamedIn(Message message) {
        List<KnownTicket> named = reported().stream()
                .filter(ticket -> message.text().contains(ticket.number()))
                .filter(ticket -> List.of(message.text().split("[^0-9]+")).contains(ticket.number()))
                .filter(ticket -> message.words().analysis().place().places().stream()
                        .noneMatch(place -> place.name().contains(ticket.number())))
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    /** Finds a ticket that the sender has reported or follows. */
    public Optional<KnownTicket> ticket(String number) {
        return reported().stream()
                .filter(ticket -> ticket.number().equals(number))
                .findFirst();
    }
}
