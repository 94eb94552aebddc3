package org.bandeng.conversation.inbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.OpenId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.emergency.CardAdvice;
import org.bandeng.conversation.emergency.EnglishAdvice;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Gives the advice and alerts the staff's chat group when an emergency cannot be registered in time. It uses no store. */
@Component
@RequiredArgsConstructor
@Slf4j
public class OutageAlarm {

    /** People give the place in a second message, so the group also gets what follows a call for help. */
    private static final Duration FORWARD_FOR = Duration.ofMinutes(30);

    /** A robot takes 20 messages a minute, so the attempts span more than a minute. */
    private static final Retry RETRY = Retry.backoff(5, Duration.ofSeconds(3));

    private final Cache<OpenId, Triage> inDanger =
            Caffeine.newBuilder().expireAfterWrite(FORWARD_FOR).build();

    /** The senders whose call for help the group has got. Talk about a registered alarm is not for the group. */
    private final Cache<OpenId, Boolean> forwarded =
            Caffeine.newBuilder().expireAfterWrite(FORWARD_FOR).build();

    /** The kind of danger by the message's key. An overloaded program asks several times. */
    private final Cache<String, String> kinds = Caffeine.newBuilder()
            .maximumSize(10_000)
            .expireAfterWrite(Duration.ofMinutes(10))
            .build();

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;
    private final GroupRobot robot;
    private final OfficeSettings community;
    private final Clock clock;

    /** Returns whether a message tells of a danger. */
    public boolean isEmergency(InboundMessage message) {
        return !kindOf(message).isEmpty();
    }

    /** Also true for words that only bring the question about danger. */
    boolean mayBeEmergency(InboundMessage message) {
        String words = wordsOf(message).strip();
        return isEmergency(message)
                || (!words.isEmpty()
                        && EmergencyDetector.shipped()
                                .sign(masked(words), new TextAnalyses())
                                .isPresent());
    }

    /** Remembers a message about a registered emergency, so that its card holds if the stores fail later. It reuses its turn's analyses. */
    public void note(InboundMessage message, MessageReader reader) {
        String words = reader.mask(wordsOf(message));
        inDanger.asMap()
                .compute(
                        message.openId(),
                        (sender, before) -> Objects.requireNonNullElse(before, Triage.NONE)
                                .after(words, reader.understanding().analyses()));
    }

    /** Forgets the card of an emergency that is over. */
    public void forget(OpenId sender) {
        inDanger.invalidate(sender);
    }

    /** Returns the advice, and alerts the group in the background. Returns empty if the sender is in no emergency. */
    public Optional<String> raise(InboundMessage message) {
        String words = wordsOf(message);
        String kind = kindOf(message);
        Triage known = inDanger.getIfPresent(message.openId());
        if (kind.isEmpty() && known == null) {
            return Optional.empty();
        }
        Triage before = Objects.requireNonNullElse(known, Triage.NONE);
        Triage now = before.after(words, new TextAnalyses()).orKind(kind);
        inDanger.put(message.openId(), now);
        if (!kind.isEmpty()) {
            forwarded.put(message.openId(), true);
            alertGroup("robot-outage", words);
        } else if (!words.isBlank() && forwarded.getIfPresent(message.openId()) != null) {
            alertGroup("robot-outage-more", words);
        }
        if (PlainText.isForeign(words) && EnglishSigns.in(words).isPresent()) {
            return Optional.of(EnglishAdvice.of(dialogs.notices(), now.hazards()));
        }
        CardAdvice.Line line = known == null ? CardAdvice.Line.FIRST_ADVICE : CardAdvice.Line.STANDING;
        String advice = String.join(
                "\n", CardAdvice.of(dialogs.release(), line, before, now, words).lines());
        Stream<String> own = known == null ? ownAdvice(kind, words).stream() : Stream.empty();
        return Optional.of(Stream.concat(Stream.of(advice), own.filter(text -> !advice.contains(text)))
                .collect(Collectors.joining("\n")));
    }

    private String kindOf(InboundMessage message) {
        return kinds.get(message.key(), key -> kindOf(wordsOf(message).strip()));
    }

    private String kindOf(String words) {
        return words.isEmpty()
                ? ""
                : EmergencyDetector.shipped().detectAhead(masked(words)).kind();
    }

    /** The names are masked as in a turn. */
    private String masked(String words) {
        return places.lastSeen()
                .map(directory -> dialogs.release().understanding().forOneTurn().mask(words, directory))
                .orElse(words);
    }

    /** Returns what an office's emergency script says before its first action. */
    private List<String> ownAdvice(String kind, String words) {
        DialogRelease release = dialogs.release();
        Map<String, String> known = Map.of("alarm", kind, "need", AdviceTopics.of(kind, words));
        Input emergency = new Input.Event("emergency", Input.Words.of(words), known, List.of());
        Variables variables = release.variables(LocalFacts.common(community), null, LocalDateTime.now(clock));
        return DialogEngine.turn(release.scripts(), ConversationState.EMPTY, emergency, variables)
                .replies();
    }

    /** The inbox does not have the message yet, so the group gets the words with their address, but without names and telephone numbers. */
    private void alertGroup(String notice, String words) {
        String text = dialogs.notices().render(notice, Map.of("text", PersonalData.remove(words)));
        Mono.defer(() -> robot.alert(text))
                .retryWhen(RETRY)
                .subscribe(
                        null,
                        problem -> log.error("The group robot did not take an emergency that is not registered yet"));
    }

    private static String wordsOf(InboundMessage message) {
        return Markup.strip(MessageText.normalize(wordsOf(message.content().forAnalysis())));
    }

    private static String wordsOf(InboundMessage.Content content) {
        if (content instanceof InboundMessage.Content.Text text) {
            return text.text();
        }
        return content instanceof InboundMessage.Content.Position position ? position.label() : "";
    }
}
