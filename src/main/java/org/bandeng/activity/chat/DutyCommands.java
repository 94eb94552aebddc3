package org.bandeng.activity.chat;

import static org.bandeng.notification.ChatQuestion.Type.TEXT;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.DutyService;
import org.bandeng.activity.Shift;
import org.bandeng.activity.SignUp;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets the members of a duty list see it, confirm a shift, give one up and stand in. */
@Component
@RequiredArgsConstructor
class DutyCommands implements ChatFeature {

    private static final Pattern NAME =
            Pattern.compile("(?:我叫|我是|叫我|就写|写|我?姓)(\\p{IsHan}{1,4}?)(?:就行|就好|吧)?[。!！]?|(\\p{IsHan}{2,4})");
    private static final int LISTED = 7;

    private final DutyService service;
    private final ActivityService activityService;
    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final NotificationService notifications;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned(
                        "duty-roster",
                        (arguments, context) -> own(context).next().flatMap(duty -> roster(duty, context))),
                ChatCommand.of(
                        "duty-name",
                        (arguments, context) -> rename(arguments.number(), arguments.words(), context.sender())),
                ChatCommand.of(
                        DutyService.REMINDER,
                        (arguments, context) -> about(
                                arguments,
                                context,
                                (duty, shift) -> confirm(duty, shift, arguments.option() == 1, context))),
                ChatCommand.of(
                        DutyService.SWAP,
                        (arguments, context) -> arguments.option() == 1
                                ? about(arguments, context, (duty, shift) -> take(duty, shift, context))
                                : Mono.just(Notice.of("activity-declined"))));
    }

    /** Signs a resident up for several weekdays. The reply names those that had room. */
    Mono<Notice> join(Activity duty, List<Integer> slots, String comment, MessageContext context) {
        return Flux.fromIterable(slots)
                .concatMap(
                        slot -> activityService.signUp(duty.id(), context.sender(), context.homeName(), slot, comment))
                .collectList()
                .filter(all -> !all.isEmpty())
                .flatMap(all -> {
                    List<SignUp> placed =
                            all.stream().filter(own -> own.waiting() == 0).toList();
                    String days = (placed.isEmpty() ? all : placed)
                            .stream().map(own -> duty.slot(own.slot())).collect(Collectors.joining("、"));
                    return placed.isEmpty()
                            ? Mono.just(notices.notice("activity-waiting", duty)
                                    .with("text", days)
                                    .with("count", all.get(0).waiting()))
                            : joined(
                                    duty,
                                    comment,
                                    context,
                                    notices.notice("duty-joined", duty).with("text", days));
                })
                .defaultIfEmpty(notices.notice("activity-over", duty));
    }

    /** Takes the name in 周三，我是李阿姨, or asks for one. */
    Mono<Notice> joined(Activity duty, String comment, MessageContext context, Notice reply) {
        return rename(duty.id(), comment, context.sender())
                .map(named -> reply.with("name", ""))
                .switchIfEmpty(activities
                        .signUps(duty.id(), context.sender())
                        .next()
                        .map(own -> reply.with("name", own.name().isEmpty() ? "…" : own.name())
                                .asking(ChatQuestion.of(TEXT, "duty-name", duty.id()))));
    }

    private Mono<Notice> rename(long duty, String words, ResidentId resident) {
        Matcher said = NAME.matcher(words);
        if (!said.matches()
                || said.group(1) == null
                        && !words.matches("[老小阿].|.{1,2}[姐哥叔姨婶]")
                        && PersonalData.find("我叫" + words).isEmpty()
                        && PersonalData.find(words).isEmpty()
                || AnswerPatterns.describesProblem(words)
                || words.matches("周[一二三四五六日天].*")) {
            return Mono.empty();
        }
        String name = Objects.requireNonNullElse(said.group(1), said.group(2));
        return activities
                .rename(duty, resident, name)
                .thenReturn(Notice.of("duty-name").with("name", name));
    }
    /** Gives up the shift of the day that the words name, else the next one. */
    Mono<Notice> cannotCome(Activity duty, String words, MessageContext context) {
        Optional<LocalDate> day = ChineseDates.find(words, LocalDate.now(clock));
        return own(context)
                .filter(each -> each.id() == duty.id())
                .next()
                .flatMap(member -> service.shifts(duty)
                        .filter(shift -> context.sender().equals(shift.residentId())
                                && day.map(shift.day()::equals).orElse(true))
                        .next()
                        .flatMap(shift -> confirm(duty, shift, false, context))
                        .switchIfEmpty(roster(duty, context)));
    }

    private Flux<Activity> own(MessageContext context) {
        return activities
                .open()
                .filter(activity -> activity.kind() == Activity.Kind.DUTY)
                .filterWhen(
                        duty -> activities.signUps(duty.id(), context.sender()).hasElements());
    }

    private Mono<Notice> roster(Activity duty, MessageContext context) {
        return service.shifts(duty).take(LISTED).collectList().map(shifts -> {
            Notice roster = notices.notice("duty-roster", duty)
                    .with(
                            "list",
                            shifts.stream()
                                    .map(shift -> ChineseDates.format(shift.day())
                                            + (shift.status() == Shift.Status.VACANT
                                                    ? notifications.text(Notice.of("duty-nobody"))
                                                    : shift.name()))
                                    .toList());
            return shifts.stream()
                    .filter(shift -> shift.id() > 0
                            && shift.status() == Shift.Status.VACANT
                            && !context.sender().equals(shift.residentId()))
                    .findFirst()
                    .map(vacant -> roster.with("due", ChineseDates.format(vacant.day()))
                            .asking(ChatQuestion.choice(DutyService.SWAP, vacant.id())))
                    .orElse(roster);
        });
    }

    private Mono<Notice> about(
            Arguments arguments, MessageContext context, BiFunction<Activity, Shift, Mono<Notice>> action) {
        return activities
                .lockShift(arguments.number())
                .flatMap(shift -> own(context)
                        .filter(duty -> duty.id() == shift.activityId() && shift.status() != Shift.Status.CANCELLED)
                        .filter(duty -> !shift.day().isBefore(LocalDate.now(clock))
                                || shift.day().equals(service.firstDay(duty)))
                        .next()
                        .flatMap(duty -> action.apply(duty, shift)));
    }

    private Mono<Notice> confirm(Activity duty, Shift shift, boolean comes, MessageContext context) {
        boolean vacant = shift.status() == Shift.Status.VACANT;
        if (!context.sender().equals(shift.residentId())) {
            return Mono.just(notices.notice("duty-replaced", duty, shift));
        }
        if (!comes) {
            return (vacant ? Mono.empty() : service.giveUp(duty, shift))
                    .thenReturn(notices.notice("duty-given-up", duty, shift));
        }
        return vacant
                ? take(duty, shift, context)
                : activities
                        .save(shift, context.sender(), shift.name(), Shift.Status.CONFIRMED)
                        .map(confirmed -> notices.notice("duty-confirmed", duty, confirmed));
    }

    private Mono<Notice> take(Activity duty, Shift shift, MessageContext context) {
        return shift.status() != Shift.Status.VACANT
                ? Mono.just(notices.notice("duty-replaced", duty, shift))
                : activities
                        .signUps(duty.id(), context.sender())
                        .next()
                        .flatMap(own -> service.take(duty, shift, context.sender(), own.name()))
                        .map(taken -> notices.notice("duty-confirmed", duty, taken));
    }
}
