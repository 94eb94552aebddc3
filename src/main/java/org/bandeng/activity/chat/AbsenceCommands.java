package org.bandeng.activity.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.DutyService;
import org.bandeng.activity.Shift;
import org.bandeng.activity.chat.OwnPlaces.Own;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.Notice;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Takes what somebody says about their own place in an activity or on a duty list. The words reach the organizer. Only a listed phrase
 * or an answer gives the place up, so a guess is asked about first.
 */
@Component
@RequiredArgsConstructor
class AbsenceCommands implements ChatFeature {

    /** Asks whether to give up a sign-up or one shift. */
    static final String ABSENT = "activity-absent";

    /** Offers the same after words that were only noted. A bare yes does not answer it. */
    static final String NOTED = "activity-noted";

    /** Asks whether to give up weekdays for good. */
    static final String LEAVE = "duty-leave-confirm";

    private static final String CANCEL = "activity-cancel";

    private final OwnPlaces places;
    private final Organizers organizers;
    private final ActivityService service;
    private final DutyService shifts;
    private final DutyCommands duties;
    private final ActivityNotices notices;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned("cannot-come", (said, context) -> cannotCome(said.words(), context)),
                ChatCommand.of(CANCEL, (said, context) -> cancel(said.option(), "", context)),
                ChatCommand.learned("duty-leave", (said, context) -> leave(said.words(), context)),
                ChatCommand.learned(
                        GeneralCommand.Feature.OWN_PLACE,
                        (said, context) -> places.of(context.sender())
                                .filter(own -> switch (said.comment()) {
                                    case GeneralCommand.Feature.BY_PART -> places.namesPart(own, said.words());
                                    case GeneralCommand.Feature.BY_NAME -> places.isCalled(own, said.words());
                                    default -> places.isNamed(own, said.words());
                                })
                                .next()
                                .flatMap(own -> noted(own, said.words(), context))),
                answer(ABSENT, this::giveUp),
                answer(NOTED, this::giveUp),
                answer(LEAVE, (own, days) -> leave(own, slotsIn(days, own))));
    }

    /** 是的，不过下周照旧 is no plain yes, so the organizer gets it. */
    private ChatCommand answer(String name, BiFunction<Own, Integer, Mono<Notice>> yes) {
        return ChatCommand.of(
                name,
                (said, context) -> places.in(PlacePart.of(said.number()).activity(), context.sender())
                        .flatMap(own -> {
                            PlacePart part = PlacePart.of(said.number());
                            if (said.option() == 1 && said.comment().isEmpty()) {
                                return yes.apply(own, part.detail());
                            }
                            return (said.comment().isEmpty()
                                            ? Mono.<Void>empty()
                                            : organizers.passOn(own.activity(), said.comment(), context))
                                    .thenReturn(
                                            said.option() == 1
                                                    ? question(name, own, part.detail())
                                                    : notices.notice("activity-unchanged", own.activity()));
                        }),
                ChatCommand.Flag.STRICT);
    }

    private Mono<Notice> cannotCome(String words, MessageContext context) {
        return places.of(context.sender()).collectList().flatMap(all -> {
            List<Own> named =
                    all.stream().filter(own -> places.isNamed(own, words)).toList();
            List<Own> meant = named.isEmpty() ? all : named;
            // A reason may stand before the phrase: 那天有事，我去不了了. With several seats, it may also say which.
            List<String> clauses = Clauses.itemized(words);
            boolean exact = !context.isQuestion(words)
                    && (clauses.size() == 1
                            || (meant.size() == 1 && meant.get(0).signUps().size() == 1))
                    && context.isListed("cannot-come", clauses.get(clauses.size() - 1));
            if (meant.size() > 1) {
                return (exact
                                ? Mono.<Void>empty()
                                : organizers.passOn(meant.get(0).activity(), words, context))
                        .thenReturn(Notice.of(CANCEL)
                                .asking(ActivityCommands.choice(
                                        CANCEL,
                                        meant.stream().map(Own::activity).toList())));
            }
            return Flux.fromIterable(meant)
                    .next()
                    .flatMap(own -> exact
                            ? (clauses.size() > 1
                                            ? organizers.passOn(own.activity(), words, context)
                                            : Mono.<Void>empty())
                                    .then(cancel(own.activity().id(), words, context))
                            : ask(ABSENT, own, words, context));
        });
    }

    /** The common fallback: it passes the words on, shows the place and offers to give it up. */
    Mono<Notice> noted(Own own, String words, MessageContext context) {
        return ask(NOTED, own, words, context);
    }

    private Mono<Notice> ask(String name, Own own, String words, MessageContext context) {
        Mono<Integer> part = own.isDuty()
                ? nextShift(own, ChineseDates.find(words, LocalDate.now(clock)))
                        .map(shift -> (int) shift.day().toEpochDay())
                : Mono.just(slotIn(words, own));
        return organizers
                .passOn(own.activity(), words, context)
                .then(part.map(detail -> question(name, own, detail)))
                .defaultIfEmpty(notices.notice("notice-noted", own.activity()));
    }

    private static int slotIn(String words, Own own) {
        OptionalInt named = SharedCharacters.uniqueMatch(
                words, own.slots().stream().map(own.activity()::slot).toList());
        return named.isPresent() ? own.slots().get(named.getAsInt()) : 0;
    }

    private Mono<Shift> nextShift(Own own, Optional<LocalDate> day) {
        return shifts.shifts(own.activity())
                .filter(shift -> Objects.equals(own.signUps().get(0).residentId(), shift.residentId())
                        && shift.status() != Shift.Status.VACANT)
                .filter(shift -> day.map(shift.day()::equals).orElse(true))
                .next();
    }

    private Notice question(String name, Own own, int detail) {
        Notice notice = notices.notice(name, own.activity())
                .asking(new PlacePart(own.activity().id(), detail).askedBy(name));
        if (name.equals(LEAVE)) {
            List<Integer> given = slotsIn(detail, own);
            return notice.with("text", own.names(given))
                    .with(
                            "note",
                            own.names(own.slots().stream()
                                    .filter(slot -> !given.contains(slot))
                                    .toList()));
        }
        return own.isDuty()
                ? notice.with("text", "")
                        .with("time", ChineseDates.format(LocalDate.ofEpochDay(detail)) + notices.time(own.activity()))
                : notice.with("text", own.names(detail == 0 ? own.slots() : List.of(detail)));
    }

    private Mono<Notice> giveUp(Own own, int detail) {
        Activity activity = own.activity();
        if (own.isDuty()) {
            return nextShift(own, Optional.of(LocalDate.ofEpochDay(detail)))
                    .flatMap(shift -> shifts.giveUp(activity, shift)
                            .thenReturn(notices.notice("duty-given-up", activity, shift)));
        }
        boolean all = detail == 0 || own.slots().equals(List.of(detail));
        return service.cancel(Flux.fromIterable(own.signUps()).filter(each -> all || each.slot() == detail))
                .thenReturn(
                        all
                                ? notices.notice("activity-signed-off", activity)
                                : notices.notice("activity-slot-given-up", activity)
                                        .with(
                                                "text",
                                                own.names(own.slots().stream()
                                                        .filter(slot -> slot == detail)
                                                        .toList())));
    }

    /** Whatever the words, cancelling a duty looks for a stand-in. */
    Mono<Notice> cancel(long activity, String words, MessageContext context) {
        return places.in(activity, context.sender())
                .flatMap(own -> own.isDuty() ? duties.cannotCome(own.activity(), words, context) : giveUp(own, 0));
    }

    private Mono<Notice> leave(String words, MessageContext context) {
        Flux<Own> lists = places.of(context.sender()).filter(Own::isDuty);
        if (context.isListed("duty-leave", words)) {
            return lists.concatMap(own -> leave(own, own.slots())).takeLast(1).next();
        }
        return lists.sort(Comparator.comparing(own -> weekdaysIn(words, own) == 0))
                .next()
                .flatMap(own -> organizers
                        .passOn(own.activity(), words, context)
                        .thenReturn(question(LEAVE, own, weekdaysIn(words, own))));
    }

    /** Returns as bits the slots that the first refusing clause with a weekday names: 以后周五我不值了，周一照旧. */
    private int weekdaysIn(String words, Own own) {
        return Clauses.itemized(words).stream()
                .sorted(Comparator.comparing(clause -> !clause.matches(".*[不别退].*") || clause.contains("不变")))
                .mapToInt(clause -> ChineseDates.DAY
                        .matcher(clause)
                        .results()
                        .flatMap(day -> ChineseDates.find(day.group(), LocalDate.now(clock)).stream())
                        .map(day -> own.activity().slots().indexOf(ChineseDates.format(day.getDayOfWeek())) + 1)
                        .filter(own.slots()::contains)
                        .reduce(0, (bits, slot) -> bits | 1 << slot))
                .filter(bits -> bits > 0)
                .findFirst()
                .orElse(0);
    }

    private static List<Integer> slotsIn(int bits, Own own) {
        return own.slots().stream()
                .filter(slot -> bits == 0 || (bits & 1 << slot) > 0)
                .toList();
    }

    private Mono<Notice> leave(Own own, List<Integer> slots) {
        List<Integer> kept =
                own.slots().stream().filter(slot -> !slots.contains(slot)).toList();
        return Flux.fromIterable(own.signUps())
                .filter(each -> slots.contains(each.slot()))
                .concatMap(each -> shifts.leave(own.activity(), each)
                        .then(service.cancel(own.activity().id(), each.id())))
                .then(Mono.just(
                        kept.isEmpty()
                                ? Notice.of("duty-left")
                                : notices.notice("duty-days-left", own.activity())
                                        .with("text", own.names(slots))
                                        .with("note", own.names(kept))));
    }
}
