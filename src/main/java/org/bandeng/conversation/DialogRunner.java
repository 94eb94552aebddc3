package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.With;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Place;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.answer.AnswerChoice;
import org.bandeng.conversation.answer.GivenAnswers;
import org.bandeng.conversation.history.DialogTurn;
import org.bandeng.conversation.history.SecretTurns;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Runs the dialog engine and executes its actions until the conversation waits for input. */
@Component
@RequiredArgsConstructor
public class DialogRunner {

    private static final String NIGHT_PHONE = "office.night_phone";

    @With
    private final DialogActionExecutor actions;

    private final OfficeSettings community;
    private final Clock clock;

    /** Sees each run of the engine. Stories measure their coverage with it. */
    private final Consumer<EngineResult> listener;

    @Autowired
    DialogRunner(DialogActionExecutor actions, OfficeSettings community, Clock clock) {
        this(actions, community, clock, result -> {});
    }

    /** Runs the script for an event. */
    public Mono<TurnResult> runEvent(String event, MessageContext context) {
        return runTurn(context, Input.Event.of(event));
    }

    /** Runs one turn. */
    public Mono<TurnResult> runTurn(MessageContext context, Input input) {
        Run run = new Run(context, context.variables(community), Instant.now(clock));
        return executeActions(run, run.turn(input)).map(run::outcome);
    }

    /** Replies with what a document says to a question that no script looks up. */
    public Mono<TurnResult> say(MessageContext context, String question, FoundAnswer answer) {
        Instant now = Instant.now(clock);
        GivenAnswers given = context.before().answersGiven(now).with(question, answer, now);
        return say(
                context.with(context.before().withAnswers(given)),
                context.part(
                        ReplyPart.Kind.ANSWER,
                        "document-answer",
                        Map.of("text", answer.text(), "note", answer.source())));
    }

    /** Replies with a receipt from outside the dialogs, then repeats the pending question. */
    public Mono<TurnResult> say(MessageContext context, String receipt) {
        return say(context, ReplyPart.Kind.RECEIPT.of(receipt));
    }

    /** Replies with a part from outside the dialogs, then repeats the pending question. */
    public Mono<TurnResult> say(MessageContext context, ReplyPart part) {
        Run run = new Run(context, context.variables(community), Instant.now(clock));
        return executeActions(run, run.repeat(part)).map(run::outcome).map(TurnResult::unrecorded);
    }

    private Mono<EngineResult> executeActions(Run run, EngineResult result) {
        DialogAction action = result.effect();
        if (action instanceof DialogAction.FindAnswer find) {
            return executeActions(run, run.lookUp(find));
        }
        return action == null
                ? Mono.just(result)
                : actions.execute(
                                NewReport.of(action, run.context)
                                        .map(NewReport::located)
                                        .orElse(action),
                                run.context)
                        .flatMap(outcome -> executeActions(run, run.next(action, outcome)));
    }

    /** Collects the inputs, actions and replies of one turn. */
    private final class Run {

        private final MessageContext context;
        private final Variables variables;
        private final Instant now;
        private final JoinOffer joinOffer;
        private final List<Input> inputs = new ArrayList<>();
        private final List<DialogAction> done = new ArrayList<>();
        private final List<ReplyPart> replies = new ArrayList<>();
        private final List<EngineResult.Note> notes = new ArrayList<>();
        private final Set<String> ran = new LinkedHashSet<>();
        private List<String> shown = List.of();
        private String question = "";
        private @Nullable GivenAnswers given;
        private @Nullable EngineResult latest;
        private StoredConversation.@Nullable Emergency emergency;

        Run(MessageContext context, Variables variables, Instant now) {
            this.now = now;
            this.context = context;
            this.variables = variables;
            joinOffer = new JoinOffer(context);
            notes.addAll(context.understood().notes());
        }

        EngineResult repeat(ReplyPart part) {
            replies.add(part);
            return collect(DialogEngine.repeat(context.scripts(), context.dialogState(), variables));
        }

        EngineResult turn(Input input) {
            inputs.add(input);
            joinOffer.keepIfUnanswered(input);
            EngineResult before = latest;
            return collect(DialogEngine.turn(
                    context.scripts(), before == null ? context.dialogState() : before.state(), input, variables));
        }

        private EngineResult collect(EngineResult result) {
            latest = result;
            listener.accept(result);
            replies.addAll(result.parts());
            notes.addAll(result.notes());
            ran.addAll(result.steps());
            return result;
        }

        EngineResult next(DialogAction action, Input.Outcome outcome) {
            done.add(action);
            if (action instanceof DialogAction.OpenTicket open && open.urgent()) {
                emergency = new StoredConversation.Emergency(
                        outcome.values().getOrDefault("ticket.number", ""), alarm(), now, null);
            }
            if (action instanceof DialogAction.FindTickets) {
                shown = outcome.offered().stream().map(Candidate::value).toList();
            }
            Map<String, String> values = new HashMap<>(outcome.values());
            ReportedThing thing = ReportedThing.takeFrom(values);
            if (action instanceof DialogAction.OpenTicket open) {
                useNightPhoneAt(open, values);
                joinOffer.take().filter(_ -> !open.urgent()).ifPresent(replies::add);
            }
            if (action instanceof DialogAction.FindSimilar search) {
                joinOffer.postpone(search, values);
            }
            String notice = values.remove(DialogActionExecutor.NOTICE);
            if (notice != null) {
                replies.add(context.part(ReplyPart.Kind.RECEIPT, notice, Map.of()));
            }
            String unchanged = values.remove(DialogActionExecutor.UNCHANGED);
            boolean hasPicture = values.remove(DialogActionExecutor.HAS_PICTURE) != null;
            int said = replies.size();
            EngineResult result = turn(new Input.Outcome(values, outcome.offered()));
            List<ReplyPart> since = replies.subList(said, replies.size());
            since.removeIf(part -> (hasPicture && part.is(ReplyPart.Kind.HINT))
                    || thing.isUnseenBy(part, context.release().notices()));
            if (unchanged != null && since.removeIf(part -> part.is(ReplyPart.Kind.RECEIPT))) {
                since.add(0, context.part(ReplyPart.Kind.RECEIPT, unchanged, values));
            }
            NewReport.of(action, context)
                    .ifPresent(report -> replies.addAll(report.closingParts(
                            Boolean.parseBoolean(values.get("ticket.today")),
                            result.effect() == null && result.state().top() != null)));
            return result;
        }

        /** A report may be about another estate than its last message suggests. A script's own values come before the general ones. */
        private void useNightPhoneAt(DialogAction.OpenTicket open, Map<String, String> values) {
            Place place = context.reader().placeWithId(open.place());
            String phone = new LocalFacts(community, context.owners(), place).nightPhone();
            if (place != null && !phone.equals(variables.values().get(NIGHT_PHONE))) {
                values.put(NIGHT_PHONE, phone);
            }
        }

        EngineResult lookUp(DialogAction.FindAnswer find) {
            Enquiry enquiry = Enquiry.of(find.question(), context.before().question());
            AnswerChoice choice = new AnswerChoice(enquiry, context, community, now);
            // The documents are searched only for a text, and the estate's own might say something else.
            boolean searched = !(context.content() instanceof InboundMessage.Content.Position && context.isInDialog());
            FoundAnswer answer = choice.choose().filter(_ -> searched).orElse(FoundAnswer.NONE);
            boolean needsEstate =
                    actions.needsEstate(find) || (answer.equals(FoundAnswer.NONE) && choice.needsEstate());
            if (!answer.equals(FoundAnswer.NONE)) {
                question = choice.subject();
                given = context.before().answersGiven(now).with(find.question(), answer, now);
            } else if (enquiry.isFollowUp() && !needsEstate) {
                replies.add(context.part(ReplyPart.Kind.ANSWER, "follow-up-unknown", Map.of()));
            }
            Place estate =
                    context.directory().hasSeveralEstates() ? context.estates().known() : null;
            return next(
                    find,
                    Input.Outcome.of(Map.of(
                            "answer",
                            answer.text(),
                            "answer.source",
                            answer.source(),
                            "answer.complete",
                            String.valueOf(searched && choice.isComplete()),
                            "answer.estate",
                            estate == null ? "" : String.valueOf(estate.id().value()),
                            "answer.needs_estate",
                            String.valueOf(needsEstate))));
        }

        /** Returns the emergency detected in the first input of this turn; empty if there is none. */
        private String alarm() {
            return !inputs.isEmpty() && inputs.get(0) instanceof Input.Event event
                    ? event.known().getOrDefault("alarm", "")
                    : "";
        }

        TurnResult outcome(EngineResult last) {
            List<ReplyPart> said = new ArrayList<>(announcements());
            said.addAll(replies);
            if (last.state().top() == null) {
                done.stream()
                        .map(new EstateQuestions(context)::after)
                        .filter(parts -> !parts.isEmpty())
                        .reduce((earlier, later) -> later)
                        .ifPresent(said::addAll);
            }
            StoredConversation before =
                    given == null ? context.before() : context.before().withAnswers(given);
            boolean handedOver = done.stream().anyMatch(DialogAction.HandOver.class::isInstance);
            StoredConversation after = (handedOver ? before.withPassedOnAt(null) : before)
                    .afterTurn(last.state(), pendingMessageId(), now, shown, question);
            return new TurnResult(
                    said, last.choices(), emergency == null ? after : after.withEmergency(emergency), record(last));
        }

        /** Returns the id of the message that the pending question replies to. A reminder does not change it. */
        private long pendingMessageId() {
            return context.messageId() == 0 ? context.before().pendingMessageId() : context.messageId();
        }

        /** Returns the announcements for the dialogs that started in this turn. */
        private List<ReplyPart> announcements() {
            Set<String> before = context.dialogState().stack().stream()
                    .map(DialogFrame::dialog)
                    .collect(Collectors.toSet());
            return ran.stream()
                    .filter(step -> step.endsWith(":0"))
                    .map(step -> step.substring(0, step.length() - 2))
                    .filter(dialog -> !before.contains(dialog))
                    .flatMap(dialog -> context.release()
                            .announcements()
                            .activeFor(
                                    dialog,
                                    context.scripts()
                                            .named(dialog)
                                            .filter(Script::opensTicket)
                                            .isPresent(),
                                    context.reader().now()))
                    .distinct()
                    .map(ReplyPart.Kind.ANSWER::of)
                    .toList();
        }

        private @Nullable DialogTurn record(EngineResult last) {
            Scripts scripts = context.scripts();
            if (SecretTurns.includeSecret(done)
                    || SecretTurns.holdsVote(context.dialogState(), scripts)
                    || SecretTurns.holdsVote(last.state(), scripts)) {
                return null;
            }
            return DialogTurn.of(
                    context, new DialogTurn.Run(inputs, variables, done, notes, List.copyOf(ran), last.state()));
        }
    }
}
