package org.bandeng.ticket.chat;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.emergency.CardAdvice;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EmergencyDetector;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Checks the words of a web form for danger, with the chat's detector and cards. */
@Service
@RequiredArgsConstructor
public class FormDangers {

    private final PublishedDialogs dialogs;
    private final PlaceRepository places;

    /**
     * A danger with its card.
     *
     * @param alarm false if the chat would only ask whether somebody is in danger
     * @param call the number to call
     */
    public record Danger(String kind, boolean alarm, String advice, String call) {}

    /** Returns empty unless the words raise an alarm. */
    public Mono<Danger> alarmIn(String words) {
        return find(words).filter(Danger::alarm);
    }

    /** Also finds a doubtful danger. Returns empty if there is none. */
    public Mono<Danger> find(String words) {
        return places.directory()
                .filter(any -> !words.isBlank())
                // The classifiers must not hold up the database's thread.
                .publishOn(Schedulers.boundedElastic())
                .flatMap(directory -> Mono.justOrEmpty(find(words, directory)));
    }

    private Optional<Danger> find(String words, PlaceDirectory directory) {
        DialogRelease release = dialogs.release();
        Understanding understanding = release.understanding().forOneTurn();
        String text = understanding.mask(Markup.strip(MessageText.normalize(words)), directory);
        String alarm = understanding.detectEmergency(text, 0);
        Optional<String> found = alarm.isEmpty()
                ? EmergencyDetector.shipped()
                        .sign(text, understanding.analyses())
                        .map(DangerSigns.Sign::kind)
                : Optional.of(alarm);
        return found.map(kind -> {
            Triage triage = Triage.of(text, understanding.analyses()).orKind(kind);
            CardAdvice advice = CardAdvice.of(release, CardAdvice.Line.FIRST_ADVICE, Triage.NONE, triage, text);
            return new Danger(
                    kind,
                    !alarm.isEmpty(),
                    String.join("\n", advice.lines()),
                    CardAdvice.numberToCall(release, triage));
        });
    }
}
