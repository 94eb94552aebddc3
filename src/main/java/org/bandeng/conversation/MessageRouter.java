package org.bandeng.conversation;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.conversation.command.ChatCommandHandler;
import org.bandeng.conversation.confirmation.AbandonQuestion;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.conversation.emergency.DangerQuestion;
import org.bandeng.conversation.emergency.UntranscribedVoice;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.notification.NumberedMenus;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Routes a message to a feature's chat command, the request handler, an event script or staff. */
@Component
@RequiredArgsConstructor
class MessageRouter {

    private final DialogRunner dialogs;
    private final StaffHandover handover;
    private final SubscriptionEventHandler subscriptionEventHandler;
    private final ChatCommandHandler commands;
    private final RequestHandler requestHandler;
    private final UntranscribedVoice untranscribedVoice;
    private final DangerQuestion dangerQuestion;
    private final AbandonQuestion abandonQuestion;
    private final Transcript transcript;
    private final NumberedMenus numberedMenus;

    /** Answers one message. */
    Mono<TurnResult> route(MessageContext messageContext) {
        Content content = messageContext.content();
        if (content instanceof Content.Text text) {
            return text.choice().isEmpty()
                    ? routeTyped(messageContext, text.text())
                    : routeText(messageContext, text.text(), text.choice());
        }
        if (content instanceof Content.Voice voice && !voice.recognition().isBlank()) {
            return routeText(messageContext, voice.recognition().strip(), "");
        }
        if (content instanceof Content.Position position) {
            return routePosition(messageContext, position);
        }
        if (content instanceof Content.Picture || content instanceof Content.Video) {
            return routePicture(messageContext);
        }
        if (content instanceof Content.Voice) {
            return untranscribedVoice.handle(messageContext);
        }
        return subscriptionEventHandler
                .handle(messageContext)
                .switchIfEmpty(Mono.defer(() ->
                        handover.unlessStaff(messageContext, () -> dialogs.runEvent("unsupported", messageContext))));
    }

    /** Handles the timeout of an unanswered question. */
    Mono<TurnResult> routeSilence(MessageContext messageContext, boolean last) {
        return handover.unlessStaff(messageContext, () -> dialogs.runTurn(messageContext, new Input.Silence(last)));
    }

    private Mono<TurnResult> routePosition(MessageContext messageContext, Content.Position position) {
        if (!messageContext.isInDialog()) {
            return position.label().isBlank()
                    ? handover.unlessStaff(messageContext, () -> dialogs.runEvent("unsupported", messageContext))
                    : routeText(messageContext, position.label().strip(), "");
        }
        String at = "%.6f,%.6f".formatted(position.longitude(), position.latitude());
        Input input = messageContext.interpreter().position(position.label().strip(), at);
        return handover.unlessTakenOver(messageContext, () -> dialogs.runTurn(messageContext, input));
    }

    /** Handles typed words. The number of a choice in a menu that went out as text counts as a tap. */
    private Mono<TurnResult> routeTyped(MessageContext context, String words) {
        boolean asked = context.isInDialog()
                || context.before().confirmation() != null
                || !context.before().shown().isEmpty()
                || context.resident().isWithStaff();
        return numberedMenus
                .findChoice(context.resident().id(), context.messageId(), words, asked)
                .defaultIfEmpty(new NumberedMenus.Choice("", words))
                .flatMap(choice -> routeText(context, choice.caption(), choice.id()));
    }

    private Mono<TurnResult> routeText(MessageContext given, String words, String choice) {
        Confirmation asked = given.before().confirmation();
        if (asked == null) {
            return routeNewText(given, words, choice);
        }
        MessageContext context = given.with(given.before().withConfirmation(null));
        return transcript
                .isAnswerable(context.sender(), asked)
                .filter(open -> open && choice.isEmpty())
                .flatMap(open -> switch (asked.kind()) {
                    case DANGER -> dangerQuestion.answer(context, asked, words);
                    case ABANDON -> abandonQuestion.answer(context, asked, words);
                    case WITHDRAW, SOLVED, RESTORE -> requestHandler.handleConfirmation(context, asked, words);
                })
                .switchIfEmpty(Mono.defer(() -> routeNewText(context, words, choice)));
    }

    private Mono<TurnResult> routeNewText(MessageContext context, String words, String choice) {
        return commands.handlePriority(context, words, choice)
                .flatMap(handled -> withRest(context, handled))
                .switchIfEmpty(Mono.defer(() -> requestHandler.handleCommand(context, words, choice)))
                .switchIfEmpty(Mono.defer(() -> interpret(context, words, choice)));
    }

    private Mono<TurnResult> interpret(MessageContext given, String words, String choice) {
        if (given.isInAssigneeDialog()) {
            Input.Words input = new Input.Words(words, choice, MessageAnalysis.NOTHING);
            return tryCommands(given, input, Instant.MIN)
                    .switchIfEmpty(Mono.defer(() -> dialogs.runTurn(given, input)));
        }
        return requestHandler.requestsOf(given).flatMap(requests -> {
            MessageContext context = given.with(given.interpreter().withReported(!requests.isEmpty()));
            Input.Words input = context.interpreter()
                    .interpret(
                            FollowUpQuestion.complete(words, context.before().question()),
                            choice,
                            context.dialogState());
            return requests.handleEmergency(context, input)
                    .switchIfEmpty(Mono.defer(() -> tryCommands(context, input, requests.lastSurveyAt())))
                    .switchIfEmpty(Mono.defer(() -> requests.handleText(context, input)
                            .map(result -> dangerQuestion.addIfDoubtful(context, words, result))));
        });
    }

    /** Tries the chat commands. A question from a survey, a request list or staff may be newer than a feature's question. */
    private Mono<TurnResult> tryCommands(MessageContext context, Input.Words input, Instant lastSurvey) {
        Instant otherQuestion =
                context.resident().isWithStaff() || !context.before().shown().isEmpty() ? Instant.MAX : lastSurvey;
        return input.tapped().contains(":")
                ? Mono.empty()
                : commands.handleText(context, input, otherQuestion).flatMap(handled -> withRest(context, handled));
    }

    /** Answers the text that remains after a command, such as the report in 同意，另外楼道灯坏了. */
    private Mono<TurnResult> withRest(MessageContext context, ChatCommandHandler.Handled handled) {
        return handled.rest().isEmpty()
                ? Mono.just(handled.result())
                : requestHandler
                        .requestsOf(context)
                        .flatMap(requests -> requests.handleText(
                                context, context.interpreter().interpret(handled.rest(), "", context.dialogState())))
                        .map(result ->
                                result.precededBy(handled.result().replies().get(0)));
    }

    private Mono<TurnResult> routePicture(MessageContext context) {
        return requestHandler.requestsOf(context).flatMap(requests -> commands.handlePicture(
                        context, requests.lastMentionedAt())
                .map(ChatCommandHandler.Handled::result)
                .switchIfEmpty(Mono.defer(() -> requests.handlePicture(context))));
    }
}
