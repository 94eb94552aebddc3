package org.bandeng.occasion.chat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.BroadcastSource;
import org.bandeng.conversation.Notifier;
import org.bandeng.dialog.Rating;
import org.bandeng.notification.Notification;
import org.bandeng.occasion.Occasion;
import org.bandeng.occasion.OccasionListener;
import org.bandeng.occasion.Occasions;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Tells people of occasions: all who may come that there is one, and those who signed up what they must know. */
@Component
class OccasionNotifications implements OccasionListener, BroadcastSource {

    private static final String SUBJECT = "occasion";

    private final Occasions occasions;
    private final Notifier notifier;
    private final OccasionFormatter words;

    OccasionNotifications(Occasions occasions, Notifier notifier, OccasionFormatter words) {
        this.occasions = occasions;
        this.notifier = notifier;
        this.words = words;
    }

    @Override
    public String subject() {
        return SUBJECT;
    }

    @Override
    public Mono<Broadcast> load(long id, String notice) {
        return occasions
                .find(id)
                .filter(occasion -> occasion.status().isToCome())
                .map(occasion -> new Broadcast(occasion.place(), invitation(occasion)));
    }

    /** A duty is for who has it, and a visit for who goes. */
    @Override
    public Mono<Void> planned(Occasion occasion) {
        boolean forAll = occasion.kind() != Occasion.Kind.DUTY && occasion.kind() != Occasion.Kind.VISIT;
        return forAll ? notifier.broadcast(SUBJECT, occasion.id(), "occasion-invited") : Mono.empty();
    }

    @Override
    public Mono<Void> news(Occasion occasion, ResidentId resident, News what, String note) {
        return occasions
                .attendance(occasion, resident)
                .map(attendance -> words.facts(occasion, attendance.slot()))
                .defaultIfEmpty(words.facts(occasion))
                .flatMap(facts -> {
                    facts.put("note", note);
                    return notifier.tell(resident, notice(what), facts, choices(occasion, what));
                });
    }

    private static String notice(News what) {
        return switch (what) {
            case MOVED_UP -> "occasion-moved-up";
            case TOMORROW -> "occasion-tomorrow";
            case SOON -> "occasion-soon";
            case CANCELLED -> "occasion-cancelled";
            case OVER -> "occasion-over";
        };
    }

    private static Map<String, String> choices(Occasion occasion, News what) {
        Map<String, String> choices = new LinkedHashMap<>();
        for (int score = 5; what == News.OVER && score >= 1; score--) {
            choices.put("occasion:rate:%d:%d".formatted(occasion.number(), score), Rating.CAPTIONS.get(score));
        }
        return choices;
    }

    private Notification invitation(Occasion occasion) {
        Map<String, String> facts = words.facts(occasion);
        String slots = OccasionFormatter.slots(occasion);
        facts.put("list", slots.isEmpty() ? "" : slots + "\n");
        Map<String, String> choices = new LinkedHashMap<>();
        if (occasion.slots().isEmpty()) {
            choices.put("occasion:sign-up:" + occasion.number(), "报名");
        }
        for (int slot = 1; slot <= occasion.slots().size(); slot++) {
            choices.put(
                    "occasion:sign-up:%d:%d".formatted(occasion.number(), slot),
                    occasion.slots().get(slot - 1).name());
        }
        return notifier.notification("occasion-invited", facts, choices);
    }
}
