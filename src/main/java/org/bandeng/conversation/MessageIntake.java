package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.OutageAlarm;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.publishing.PublishedDialogs;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Applies the rate limit to a message and has its voice transcribed. */
@Component
@RequiredArgsConstructor
class MessageIntake {

    private final Optional<SpeechToText> speechToText;
    private final PublishedDialogs dialogs;
    private final ConversationProperties properties;
    private final ResidentRepository residents;
    private final ConfidentialMessages confidential;
    private final OutageAlarm alarm;
    private final Clock clock;

    /**
     * A message that is ready for its turn.
     *
     * @param tooMany the number of messages over the rate limit, including this one; 0 if it is answered normally
     * @param postponed the recording that is to be transcribed later; null if there is none
     */
    record Taken(InboundMessage message, int tooMany, PendingTranscripts.@Nullable Recording postponed) {

        Taken(InboundMessage message, int tooMany) {
            this(message, tooMany, null);
        }

        /** Warns about the rate limit once. Further messages are only stored for staff to read. */
        TurnResult slowDown(MessageContext context) {
            return tooMany == 1
                    ? TurnResult.of(context.render("too-fast", Map.of()), context.before())
                    : TurnResult.silent(context.before());
        }
    }

    Duration timeLimit(InboundMessage message) {
        return message.content() instanceof InboundMessage.Content.Voice
                ? speechToText.map(SpeechToText::timeLimit).orElse(Duration.ZERO)
                : Duration.ZERO;
    }

    /** A transcription is postponed if it fails, or if one of the sender's {@code laterTexts} cannot wait for it. */
    Mono<Taken> take(InboundMessage message, ConversationLock.Acquired turn, Flux<InboundMessage> laterTexts) {
        Mono<Taken> transcribed = Mono.defer(() -> transcribe(message, turn.state(), laterTexts));
        int tooMany = turn.pace() - properties.rateLimit();
        if (tooMany <= 0) {
            return transcribed;
        }
        // Over the limit a voice message is not transcribed. It is answered, because it may be a call for help.
        boolean unheard = message.content().forAnalysis() instanceof InboundMessage.Content.Voice;
        return Mono.defer(() -> isLimited(message, turn.state())
                        ? Mono.just(new Taken(message, unheard ? 0 : tooMany))
                        : transcribed)
                .subscribeOn(Schedulers.parallel());
    }

    private Mono<Taken> transcribe(InboundMessage message, StoredConversation state, Flux<InboundMessage> laterTexts) {
        if (timeLimit(message).isZero()
                || !(message.content().forAnalysis() instanceof InboundMessage.Content.Voice voice)) {
            return Mono.just(new Taken(message, 0));
        }
        Mono<String> interruption = laterTexts
                .publishOn(Schedulers.parallel())
                .filter(text -> isAboutDanger(text, state) || alarm.isEmergency(text))
                .concatWith(Mono.never())
                .next()
                .then(Mono.error(CancellationException::new));
        return residents
                .findByOpenId(message.openId())
                .flatMap(resident -> confidential.speaksInConfidence(resident.id(), state))
                .defaultIfEmpty(false)
                .flatMap(secret -> interruption
                        .or(speechToText.orElseThrow().transcribe(voice, secret))
                        .map(words ->
                                new Taken(message.with(new InboundMessage.Content.Voice(voice.mediaId(), words)), 0))
                        .onErrorReturn(new Taken(message, 0, new PendingTranscripts.Recording(voice, secret))))
                .defaultIfEmpty(new Taken(message, 0));
    }

    /**
     * The place of a fire, or a yes to the question about danger, says nothing of danger itself. Other words wait, because the
     * recording may be that yes.
     */
    private boolean isAboutDanger(InboundMessage message, StoredConversation state) {
        return hasAlarm(state)
                || (message.content().forAnalysis() instanceof InboundMessage.Content.Text typed
                        && LateWords.confirmsDanger(MessageText.normalize(typed.text()), state, dialogs.notices()));
    }

    private boolean hasAlarm(StoredConversation state) {
        return state.isInEmergency(clock.instant())
                || state.dialogState().stack().stream()
                        .anyMatch(frame -> frame.answers().containsKey("alarm"));
    }

    /** Emergencies are exempt. */
    private boolean isLimited(InboundMessage message, StoredConversation state) {
        String words = message.content().forAnalysis() instanceof InboundMessage.Content.Text text
                ? MessageText.normalize(text.text())
                : "";
        return message.interaction() != MessagingWindow.NONE
                && !hasAlarm(state)
                && dialogs.release().understanding().detectEmergency(words, 0).isEmpty();
    }
}
