package org.bandeng.conversation;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.command.FeatureHandlers;
import org.bandeng.conversation.emergency.EmergencyReplies;
import org.bandeng.conversation.handler.CommandExecutor;
import org.bandeng.conversation.handler.QuestionLimit;
import org.bandeng.conversation.handler.SilenceHandler;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.OfficeTelephones;
import org.bandeng.conversation.reply.RepeatedQuestions;
import org.bandeng.conversation.reply.RepeatedReplies;
import org.bandeng.conversation.reply.TicketGreetings;
import org.bandeng.conversation.reply.VideoWording;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.PlaceCompletion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.reading.ExactTicketCommands;
import org.bandeng.interpreter.reading.Interpretation;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Answers one message of any kind. */
@Component
@RequiredArgsConstructor
public class MessageHandler {

    private final TurnPlanner planner;
    private final SituationLoader situations;
    private final CommandExecutor executor;
    private final DialogRunner dialogs;
    private final StaffHandover handover;
    private final WaitingResidents waiting;
    private final TicketSource tickets;
    private final FeatureHandlers features;
    private final SubscriptionEventHandler subscriptionEvents;
    private final UntranscribedVoice untranscribedVoice;
    private final ScriptOverride override;
    private final VideoWording videoWording;
    private final TicketGreetings greetings;
    private final OfficeTelephones telephones;
    private final DialogActionExecutor actions;
    private final Transcript transcript;
    private final ResidentRepository residents;
    private final Clock clock;

    /** Answers a message that has no text to interpret. */
    Mono<TurnResult> handle(MessageContext given) {
        MessageContext context = inLastLanguage(given);
        if (context.content() instanceof InboundMessage.Content.Unreadable unreadable) {
            return transcript
                    .storeUnreadable(context.messageId(), unreadable.raw())
                    .thenReturn(TurnResult.of(context.render("unreadable", Map.of()), context.before()));
        }
        return handleWithoutText(context)
                // The executor has counted the question of a result with an interpretation.
                .flatMap(result -> result.interpretation() != null
                        ? Mono.just(result)
                        : new QuestionLimit(dialogs).afterOtherMessage(result, context))
                .map(result -> RepeatedQuestions.reword(result, context, List.of()))
                .flatMap(result -> waiting.afterTurn(result, context))
                .flatMap(result -> withCard(result, context))
                .flatMap(result -> withoutSilence(result, context))
                .map(result -> RepeatedReplies.reword(result, context, clock.instant()))
                .map(new EnglishReplies(context)::applyTo);
    }

    /** A picture or a silence shows no language. */
    private static MessageContext inLastLanguage(MessageContext context) {
        return context.resident().writesEnglish()
                        && context.scripts().forEvent("english").isPresent()
                ? context.inEnglish()
                : context;
    }

    private Mono<TurnResult> withoutSilence(TurnResult result, MessageContext context) {
        return result.reply().isEmpty() && context.resident().isWithStaff()
                ? situations.load(context).flatMap(situation -> handover.breakSilence(result, situation, context))
                : Mono.just(result);
    }

    /** A result with an interpretation has got its card from the executor. */
    private Mono<TurnResult> withCard(TurnResult result, MessageContext context) {
        return result.interpretation() != null
                        || result.reply().isEmpty()
                        || !(context.subjects().tickets() || context.isInDialog())
                ? Mono.just(result)
                : situations
                        .load(context)
                        .map(situation -> new EmergencyReplies(situation, "", context).applyTo(result));
    }

    Mono<TurnResult> carryOut(Plan plan, MessageContext given) {
        MessageContext context = plan.english() ? given.inEnglish() : given;
        return handover.endExpiredLease(context)
                .then(Mono.defer(() -> !plan.english() && override.isInUse(context)
                        ? override.answer(plan, context)
                                .map(new EmergencyReplies(plan.situation(), plan.text(), context)::applyTo)
                        : Mono.empty()))
                .switchIfEmpty(Mono.defer(() -> executor.execute(plan, context)))
                .delayUntil(result -> storeLanguage(plan, context))
                .delayUntil(result -> answerRepairer(plan, context))
                .flatMap(result -> withForwarded(result, context))
                .flatMap(result -> waiting.afterTurn(result, context))
                .flatMap(result -> handover.breakSilence(result, plan.situation(), context))
                .flatMap(result -> videoWording.applyTo(result, context))
                .flatMap(result -> greetings.applyTo(result, plan.situation(), context))
                .flatMap(result -> telephones.applyTo(result, plan, context))
                .map(result -> RepeatedReplies.reword(result, context, clock.instant()))
                .map(new EnglishReplies(context)::applyTo);
    }

    private Mono<Void> storeLanguage(Plan plan, MessageContext context) {
        boolean english = plan.writesEnglishAfter(context);
        return english == context.resident().writesEnglish()
                ? Mono.empty()
                : residents.updateLanguage(context.sender(), english);
    }

    /** A repairer who waits for an answer does not read the conversation that staff have. */
    private Mono<Void> answerRepairer(Plan plan, MessageContext context) {
        return plan.decisions().get(0).commands().equals(List.of(new GeneralCommand.MessageToStaff()))
                ? tickets.awaitingAnswer(context)
                        .concatMap(
                                number -> actions.execute(new DialogAction.AddToTicket(number, plan.text()), context))
                        .then()
                : Mono.empty();
    }

    /** Answers the words that a feature has passed on, such as the emergency in a visit's finding. */
    private Mono<TurnResult> withForwarded(TurnResult result, MessageContext context) {
        return result.forwarded().isEmpty()
                ? Mono.just(result)
                : planner.getTexts()
                        .planForwarded(context, result.forwarded())
                        .flatMap(plan -> executor.execute(plan, context))
                        .map(second -> second.withDecision(null)
                                .withParts(Stream.concat(
                                                result.withoutOpenQuestion().parts().stream(), second.parts().stream())
                                        .toList()));
    }

    /** Handles the timeout of an unanswered question. */
    Mono<TurnResult> handleSilence(MessageContext given, boolean last) {
        MessageContext context = inLastLanguage(given);
        Supplier<Mono<TurnResult>> bot = () -> new SilenceHandler(dialogs, clock).handle(context, last);
        // A report is registered even while its writer waits for a person.
        boolean report = OpenReport.unregistered(context.scripts(), context.dialogState())
                .isPresent();
        return (report ? handover.unlessTakenOver(context, bot) : handover.unlessStaff(context, bot))
                .flatMap(result -> waiting.afterTurn(result, context))
                .flatMap(result -> withCard(result, context))
                .map(new EnglishReplies(context)::applyTo);
    }

    private Mono<TurnResult> handleWithoutText(MessageContext context) {
        InboundMessage.Content content = context.content();
        if (content instanceof InboundMessage.Content.Position position && context.isInDialog()) {
            String at = String.format(Locale.ROOT, "%.6f,%.6f", position.longitude(), position.latitude());
            Input input =
                    withEarlierWords(context.reader().position(position.label().strip(), at), position, context);
            return handover.unlessTakenOver(context, () -> dialogs.runTurn(context, input));
        }
        if (content instanceof InboundMessage.Content.Picture || content instanceof InboundMessage.Content.Video) {
            return situations
                    .load(context)
                    .flatMap(situation -> handlePicture(situation, context))
                    .flatMap(result -> videoWording.applyTo(result, context));
        }
        if (content instanceof InboundMessage.Content.Voice) {
            return untranscribedVoice.handle(context);
        }
        return subscriptionEvents
                .handle(context)
                .switchIfEmpty(Mono.defer(
                        () -> handover.unlessStaff(context, () -> dialogs.runEvent("unsupported", context))));
    }

    /** A location that answers the question for the estate keeps the building that was named. */
    private static Input withEarlierWords(
            Input.Position read, InboundMessage.Content.Position shared, MessageContext context) {
        DialogFrame top = context.dialogState().top();
        Answer earlier = top == null
                ? Answer.NOTHING
                : DialogEngine.parseContext(top, DialogEngine.pendingQuestion(context.scripts(), context.dialogState()))
                        .coarse();
        return Optional.ofNullable(EstateEvidence.estateAt(shared, context))
                .filter(any -> PlaceSlot.lacksEstate(earlier))
                .flatMap(estate -> new PlaceCompletion(context.reader(), null, earlier.text()).with(estate.fullName()))
                .map(place -> new Input.Position(read.label(), read.position(), place))
                .orElse(read);
    }

    /** A picture belongs to a feature or dialog that waits for one, to the sender's work, or to the ticket just talked about. */
    private Mono<TurnResult> handlePicture(Situation situation, MessageContext context) {
        Message wordless = context.read("", "");

        Input picture = new Input.Picture(String.valueOf(context.media()));
        return features.handlePicture(situation, context)
                .switchIfEmpty(Mono.defer(() -> context.isInDialog()
                        ? handover.unlessTakenOver(context, () -> dialogs.runTurn(context, picture))
                        : handover.unlessStaff(
                                context,
                                () -> workPhoto(situation, context)
                                        .map(command -> List.of(Interpretation.exact(command)))
                                        .defaultIfEmpty(ExactTicketCommands.picture(situation))
                                        .flatMap(readings -> readings.isEmpty()
                                                ? dialogs.runEvent("stray-picture", context)
                                                : executor.execute(Plan.of(situation, wordless, readings), context)))));
    }

    private Mono<Command> workPhoto(Situation situation, MessageContext context) {
        return situation
                .confirmation(Confirmation.Kind.WORK)
                .map(asked -> Mono.just(photoBeside(asked, situation)))
                .orElseGet(() -> tickets.workPhoto(context));
    }

    /** The resident sees a photo, so its job must be certain. It also accepts an offer, which the sender may be giving back. */
    private static Command photoBeside(Confirmation asked, Situation situation) {
        String job = asked.tickets().get(0);
        boolean refuses = JobSteps.passesOn(asked.detail())
                && situation.jobs().stream()
                        .anyMatch(each -> each.number().equals(job) && each.status() == KnownTicket.Status.DISPATCHED);
        return asked.tickets().size() > 1 || refuses
                ? new GeneralCommand.Inform("job-photo-later")
                : new GeneralCommand.Work("photo", job, "", true);
    }
}
