package org.bandeng.interpreter;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.chinese.MessageText;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.TicketMentions;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/**
 * What a clerk would know before reading a message.
 *
 * @param dialog the resident's open, queued and paused dialogs
 * @param questions the open questions of confirmations, dialogs and features, newest first
 * @param tickets the sender's own, followed and assigned tickets, the one that they heard of last first
 * @param emergency the emergency that the sender has reported in the last hours, if its ticket is open
 * @param asked the question that the bot has just answered; empty after any other message
 * @param latest with the tickets, it gives the subject
 */
@With
public record Situation(
        Scripts scripts,
        NotificationTexts texts,
        Sender sender,
        ConversationState dialog,
        List<OpenQuestion> questions,
        List<KnownTicket> tickets,
        @Nullable Emergency emergency,
        String asked,
        @Nullable Latest latest) {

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
     * @param clerkSinceSurvey whether a clerk has written about something else since the last survey that waits for a rating
     * @param dangersAsked the kinds of emergency that the question about danger has covered in this talk
     */
    public record Sender(
            boolean staff,
            @With boolean withStaff,
            @With boolean clerkSinceSurvey,
            @With Set<String> dangersAsked) {

        public Sender(boolean staff, boolean withStaff) {
            this(staff, withStaff, false, Set.of());
        }
    }

    /**
     * An emergency that the sender has reported.
     *
     * @param calledOff whether they have confirmed that it is over
     * @param estateAsked whether the last reply has asked if its presumed estate is right
     */
    public record Emergency(String kind, KnownTicket ticket, boolean calledOff, boolean estateAsked) {

        /** For this long, words that name no other matter are about the emergency. */
        public static final Duration SAME_TALK = Duration.ofHours(3);

        public Emergency(String kind, KnownTicket ticket, boolean calledOff) {
            this(kind, ticket, calledOff, false);
        }
    }

    /**
     * What the tickets cannot tell: a feature's last message, or the subject of the person's own last one.
     *
     * @param ticket its number; empty if the subject is a feature's
     * @param otherMatter the words for which the reply has offered 另一件事; empty if there are none
     * @param story what the person has gone on to say since the ticket's report, in order and with the directory's names
     */
    public record Latest(
            String ticket,
            @Nullable ChatQuestion question,
            boolean ours,
            Duration age,
            String otherMatter,
            List<String> story) {}

    /** Returns what the sender has added to a ticket's report while it has been their subject. The names are not masked. */
    public List<String> storyOf(KnownTicket ticket) {
        return latest != null && latest.ticket.equals(ticket.number()) ? latest.story : List.of();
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
                        : new Emergency(
                                emergency.kind,
                                ofTicket.apply(emergency.ticket),
                                emergency.calledOff,
                                emergency.estateAsked),
                change.apply(asked),
                latest);
    }

    /** Returns it as if a quoted message had just been sent, and its tickets were the only ones. A number in the reply itself comes first. */
    public Situation answering(String written) {
        String quote = MessageText.quoteIn(written);
        Predicate<KnownTicket> quoted =
                ticket -> TicketMentions.numbersIn(quote).contains(ticket.number());
        if (quote.isEmpty()
                || openAlarm().isPresent()
                || reported().stream().noneMatch(quoted)
                || reported().stream().anyMatch(ticket -> written.indexOf(ticket.number(), quote.length()) >= 0)) {
            return this;
        }
        List<KnownTicket> meant = tickets.stream()
                .filter(quoted.or(KnownTicket::isAssigned))
                .map(ticket -> ticket.isAssigned()
                        ? ticket
                        : ticket.withTold(Duration.ZERO).withLastWord(KnownTicket.LastWord.OURS))
                .toList();
        List<OpenQuestion> open = questions.stream()
                .filter(question -> !(question instanceof OpenQuestion.OfConfirmation asked)
                        || TicketMentions.numbersIn(quote)
                                .containsAll(asked.waiting().tickets()))
                .toList();
        return new Situation(scripts, texts, sender, dialog, open, meant, null, "", null);
    }

    /** Returns it as if the sender had reported nothing, unless their emergency is open. */
    public Situation withoutReports() {
        return emergency != null ? this : withTickets(jobs()).withLatest(null);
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

    private <Q extends OpenQuestion> Stream<Q> questions(Class<Q> type) {
        return questions.stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns it as if no question of this type were open. */
    public Situation without(Class<? extends OpenQuestion> type) {
        return withQuestions(questions.stream()
                .filter(question -> !type.isInstance(question))
                .toList());
    }

    /** Returns the open questions of features, newest first. */
    public Stream<OpenQuestion.OfFeature> featureQuestions() {
        return questions(OpenQuestion.OfFeature.class);
    }

    /** Returns the confirmation that waits for an answer. */
    public Optional<Confirmation> confirmation() {
        return questions(OpenQuestion.OfConfirmation.class).findFirst().map(OpenQuestion.OfConfirmation::waiting);
    }

    /** Returns the open confirmation, if it is of this kind. */
    public Optional<Confirmation> confirmation(Confirmation.Kind kind) {
        return confirmation().filter(waiting -> waiting.kind() == kind);
    }

    /** Returns the open question of a script. */
    public Optional<OpenQuestion.OfDialog> dialogQuestion() {
        return questions(OpenQuestion.OfDialog.class).findFirst();
    }

    /** Returns the script whose question is open. */
    public Optional<Script> askingScript() {
        return dialogQuestion().flatMap(question -> scripts.named(question.script()));
    }

    /** Returns whether the bot has asked what the sender wants to know. It may also ask for their estate. */
    public boolean awaitsQuestion() {
        return askingScript().filter(Script::answersQuestions).isPresent()
                && dialogQuestion().filter(OpenQuestion.OfDialog::isForPlace).isEmpty();
    }

    /** Returns whether a script's question is open and of this sort. */
    public boolean isAsking(Predicate<OpenQuestion.OfDialog> sort) {
        return dialogQuestion().filter(sort).isPresent();
    }

    /** Returns whether the script for an event has asked the open question. */
    public boolean isAskedBy(String event) {
        return isAsking(asked -> isScript(asked.script(), script -> script.isForEvent(event)));
    }

    /** Returns whether a script exists and is of this sort. */
    public boolean isScript(String name, Predicate<Script> sort) {
        return scripts.named(name).filter(sort).isPresent();
    }

    /** Returns whether there is nothing to know, as before a resident's first message. */
    public boolean isBlank() {
        return dialog.isEmpty()
                && questions.isEmpty()
                && tickets.isEmpty()
                && emergency == null
                && asked.isEmpty()
                && !sender.staff()
                && !sender.withStaff();
    }

    /** Returns the message that started the open dialog; empty if there is none. */
    public String opening() {
        return dialogQuestion().map(OpenQuestion.OfDialog::opening).orElse("");
    }

    /** Returns the message that the bot is asking the resident to explain; empty if it asks something else. */
    public String vagueOpening() {
        return isAsking(OpenQuestion.OfDialog::vague) ? opening() : "";
    }

    /** Returns whether the sender has reported an emergency, and has not called it off. */
    public boolean isInDanger() {
        return emergency != null && !emergency.calledOff();
    }

    /** A script may go on asking after it has registered its report. */
    public boolean hasDraft() {
        return isTakingReport()
                && dialog.stack().stream().noneMatch(frame -> frame.answers().containsKey("ticket.number"));
    }

    /** Returns the sender's own open tickets that are no emergencies, latest first. */
    public List<KnownTicket> ordinaryTickets() {
        return ownOpenTickets().stream().filter(ticket -> !ticket.urgent()).toList();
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
        return isAskedBy("follow-up") && isAsking(asked -> asked.type().equals("yes-no"));
    }

    /** Returns the tickets that the sender has reported or follows. */
    public List<KnownTicket> reported() {
        return tickets.isEmpty()
                ? tickets
                : tickets.stream().filter(ticket -> !ticket.isAssigned()).toList();
    }

    /** Returns a colleague's open jobs and those that they have lately resolved, latest first. */
    public List<KnownTicket> jobs() {
        return tickets.stream().filter(KnownTicket::isAssigned).toList();
    }

    /** Returns the tickets that wait for the sender's rating. */
    public List<KnownTicket> surveyed() {
        return reported().stream().filter(ticket -> ticket.surveyed() != null).toList();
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

    /** Finds a ticket that the sender has reported or follows. */
    public Optional<KnownTicket> ticket(String number) {
        return reported().stream()
                .filter(ticket -> ticket.number().equals(number))
                .findFirst();
    }
}
