package org.bandeng.conversation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/** Puts the stored conversation and what was loaded beside it together. Stories use it with tickets in memory. */
public record Situations(MessageContext context, Instant now) {

    /**
     * Returns the situation.
     *
     * @param messages the open questions of features, newest first
     * @param dialogAsks false if staff have written since the dialog's question, so that the next words are for them
     * @param confirmable whether the stored confirmation can still be answered
     */
    public Situation of(
            boolean withStaff,
            List<KnownTicket> tickets,
            List<OpenQuestion.OfFeature> messages,
            boolean dialogAsks,
            boolean confirmable) {
        StoredConversation before = context.before();
        List<OpenQuestion.OfFeature> ofFeatures = messages.stream()
                .filter(asked -> asked.question().type() != ChatQuestion.Type.NONE)
                .toList();
        List<OpenQuestion> questions = new ArrayList<>();
        Confirmation confirmation = before.confirmation();
        if (confirmable && confirmation != null) {
            questions.add(new OpenQuestion.OfConfirmation(confirmation));
        }
        ofFeatures.stream()
                .filter(asked -> asked.recency() != OpenQuestion.Recency.EARLIER)
                .forEach(questions::add);
        dialogQuestion().filter(asked -> dialogAsks).ifPresent(questions::add);
        ofFeatures.stream()
                .filter(asked -> asked.recency() == OpenQuestion.Recency.EARLIER)
                .forEach(questions::add);
        return new Situation(
                context.scripts(),
                context.release().notices(),
                new Situation.Sender(context.subjects().staff(), withStaff).withDangersAsked(before.dangersAsked(now)),
                before.dialogState(),
                questions,
                tickets.stream()
                        .map(ticket -> ticket.withListed(before.shown().indexOf(ticket.number()) + 1))
                        .toList(),
                emergency(tickets),
                before.question(),
                latest(messages));
    }

    private Situation.@Nullable Latest latest(List<OpenQuestion.OfFeature> messages) {
        Optional<Situation.Latest> own =
                Optional.ofNullable(context.before().subject()).map(subject -> subject.latest(now));
        return messages.stream()
                .filter(asked -> asked.recency() == OpenQuestion.Recency.ADJACENT)
                .findFirst()
                .map(asked -> new Situation.Latest(
                        "",
                        asked.question(),
                        true,
                        asked.age(),
                        own.filter(last -> last.age().compareTo(Subject.GAP) <= 0)
                                .map(Situation.Latest::otherMatter)
                                .orElse(""),
                        List.of()))
                .or(() -> own)
                .orElse(null);
    }

    private Optional<OpenQuestion> dialogQuestion() {
        Scripts scripts = context.scripts();
        DialogFrame top = context.dialogState().top();
        Script script = top == null ? null : scripts.of(top).orElse(null);
        if (top == null || script == null) {
            return Optional.empty();
        }
        Optional<Question> question = DialogEngine.pendingQuestion(scripts, context.dialogState());
        boolean confirms = top.at() < script.steps().size() && script.steps().get(top.at()) instanceof Step.Confirm;
        Instant asked = Objects.requireNonNullElse(context.before().askedAt(), now);
        return Optional.of(new OpenQuestion.OfDialog(
                // A report may ask its questions through a script that it calls.
                top.called() ? callerOf(top) : top.dialog(),
                question.map(Question::label).orElse(""),
                question.map(Question::kind).orElseGet(() -> SlotType.plain(confirms ? "yes-no" : "text")),
                DialogEngine.parseContext(top, question),
                top.opening().text(),
                !DialogEngine.vagueOpening(scripts, context.dialogState()).isEmpty(),
                Duration.between(asked, now)));
    }

    private String callerOf(DialogFrame top) {
        return context.dialogState().stack().stream()
                .filter(frame -> !frame.called())
                .reduce((earlier, later) -> later)
                .orElse(top)
                .dialog();
    }

    /** The ticket is enough, because Redis may have lost the state, and an alarm from a web page never had one. */
    private Situation.@Nullable Emergency emergency(List<KnownTicket> tickets) {
        StoredConversation.Emergency stored = context.before().emergency();
        List<KnownTicket> others = new ArrayList<>();
        for (KnownTicket alarm : alarms(tickets)) {
            if (stored == null || !alarm.number().equals(stored.ticket())) {
                others.add(alarm);
            } else if (stored.isRecent(now)) {
                return new Situation.Emergency(
                        stored.alarm(),
                        alarm,
                        stored.calledOffAt() != null,
                        new EstateQuestions(context).hasChecked(alarm));
            }
        }
        return others.stream()
                .filter(alarm -> alarm.isToldWithin(Situation.Emergency.SAME_TALK))
                .findFirst()
                .map(alarm -> new Situation.Emergency(alarm.triage().hazard().kind(), alarm, false))
                .orElse(null);
    }

    /** Returns the sender's open alarms. A neighbour's counts if the sender's own was merged into it. */
    private static List<KnownTicket> alarms(List<KnownTicket> tickets) {
        Optional<Triage> merged = tickets.stream()
                .filter(ticket -> !ticket.isOpen())
                .map(KnownTicket::triage)
                .filter(triage -> !triage.hazards().isEmpty())
                .findFirst();
        return tickets.stream()
                .filter(ticket -> ticket.urgent() && ticket.isOpen() && !ticket.isAssigned())
                .flatMap(alarm -> alarm.isOwn() ? Stream.of(alarm) : merged.map(alarm::withTriage).stream())
                .toList();
    }
}
