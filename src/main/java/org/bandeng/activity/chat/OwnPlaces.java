package org.bandeng.activity.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.SignUp;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.community.ResidentId;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds a resident's places in activities and on duty lists, and those of them that some words name. */
@Component
@RequiredArgsConstructor
class OwnPlaces {

    private final ActivityRepository activities;
    private final Clock clock;

    /** An activity with the resident's sign-ups for it. */
    record Own(Activity activity, List<SignUp> signUps) {

        boolean isDuty() {
            return activity.kind() == Activity.Kind.DUTY;
        }

        /** Returns the numbers of their slots, each once. */
        List<Integer> slots() {
            return signUps.stream().map(SignUp::slot).distinct().toList();
        }

        String names(List<Integer> slots) {
            return slots.stream().map(activity::slot).collect(Collectors.joining("、"));
        }
    }

    Flux<Own> of(ResidentId resident) {
        return activities
                .open()
                .concatMap(activity -> activities
                        .signUps(activity.id(), resident)
                        .collectList()
                        .map(all -> new Own(activity, all)))
                .filter(own -> !own.signUps.isEmpty());
    }

    Mono<Own> in(long activity, ResidentId resident) {
        return of(resident).filter(own -> own.activity.id() == activity).next();
    }

    /** Words name a place by what it is called, or by its day. */
    boolean isNamed(Own own, String words) {
        return isCalled(own, words)
                || ChineseDates.find(words, LocalDate.now(clock))
                        .filter(day -> isOn(own, day))
                        .isPresent();
    }

    /** Returns whether the words have its title, its slot or what is brought. */
    boolean isCalled(Own own, String words) {
        return SharedCharacters.sharedWords(words, own.activity.title()) > 0
                || namesPart(own, words)
                || (own.isDuty() && words.matches(".*(?:[值换替顶调的]班|轮值).*"));
    }

    /** Returns whether the words have its slot or what is brought. */
    boolean namesPart(Own own, String words) {
        String part = own.names(own.slots()) + "\n" + own.signUps.get(0).note();
        return SharedCharacters.sharedWords(words, part) > 0;
    }

    private boolean isOn(Own own, LocalDate day) {
        return own.isDuty()
                ? own.names(own.slots()).contains(ChineseDates.format(day.getDayOfWeek()))
                : day.equals(LocalDate.ofInstant(own.activity.startsAt(), clock.getZone()));
    }
}
