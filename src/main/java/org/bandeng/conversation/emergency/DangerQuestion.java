package org.bandeng.conversation.emergency;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.StoredConversation;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.confirmation.Confirmation;
import org.bandeng.conversation.confirmation.ConfirmationAnswer;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.DangerSigns;
import org.bandeng.nlu.EmergencyReply;
import org.bandeng.nlu.Prediction;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Gives the number to call and asks about danger when a sign of it stands in a doubtful message. */
@Component
@RequiredArgsConstructor
public class DangerQuestion {

    private static final double SURE = 0.75;

    private final DialogRunner dialogs;
    private final Clock clock;

    /**
     * Adds the question to the ordinary answer, so the report is taken even if the resident never replies. A dialog's own
     * question waits meanwhile, because a resident can answer only one.
     */
    public TurnResult addIfDoubtful(MessageContext context, String words, TurnResult result) {
        StoredConversation after = result.after();
        DangerSigns.Sign sign = DangerSigns.in(words).orElse(null);
        if (sign == null || after.isInEmergency(clock.instant())) {
            return result;
        }
        List<String> replies = new ArrayList<>(result.replies());
        if ((after.dialogState().top() != null || after.confirmation() != null) && !replies.isEmpty()) {
            replies.remove(replies.size() - 1);
        }
        replies.add(context.release().notices().render("danger-ask", Map.of("phone", sign.call())));
        Confirmation question = new Confirmation(Confirmation.Kind.DANGER, List.of(), words, context.messageId());
        return new TurnResult(replies, Map.of(), after.withConfirmation(question), result.turn());
    }

    /** Raises the alarm for the earlier message, or goes on with its dialog. Returns empty if the text is no answer. */
    public Mono<TurnResult> answer(MessageContext context, Confirmation asked, String words) {
        NotificationTexts texts = context.release().notices();
        return switch (ConfirmationAnswer.of(words, asked.kind(), texts)) {
            case YES -> raiseAlarm(context, asked.words(), words);
            case NO -> dialogs.say(context, texts.render("danger-denied", Map.of()));
            case UNCLEAR ->
                Mono.just(addIfDoubtful(
                        context, asked.words(), new TurnResult(List.of(), Map.of(), context.before(), null)));
            case OTHER ->
                context.isEmergency(words) || isHurrying(context, words)
                        ? raiseAlarm(context, asked.words(), words)
                        : Mono.empty();
        };
    }

    /** 快来人 says yes without the word. */
    private static boolean isHurrying(MessageContext context, String words) {
        Prediction<EmergencyReply> reply = context.release().understanding().emergencyReply(words);
        return reply.kind() == EmergencyReply.HURRY && reply.probability() >= SURE;
    }

    private Mono<TurnResult> raiseAlarm(MessageContext context, String report, String answer) {
        Input.Words words = context.interpreter().interpret(report + "，" + answer, "", ConversationState.EMPTY);
        String kind = DangerSigns.in(report).map(DangerSigns.Sign::kind).orElse("help");
        MessageAnalysis alarm = new MessageAnalysis(
                words.analysis().place().outdoors(), null, "", context.release().supportedAlarm(kind));
        return dialogs.runTurn(context, new Input.Words(words.text(), alarm));
    }
}
