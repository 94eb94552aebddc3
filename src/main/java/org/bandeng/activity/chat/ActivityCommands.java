package org.bandeng.activity.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.SCANNED;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.Audience;
import org.bandeng.activity.SignUp;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.ChatQuestionStore;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lets residents look up activities, sign up, sign in and rate. */
@Component
@RequiredArgsConstructor
class ActivityCommands implements ChatFeature {

    private static final String ARRIVED = "activity-arrived";

    /** What any question for the list may say. */
    private static final String ANY_ACTIVITY = "社区里最近期这个月周末今天现在附有没些新活动安排报名参加看查值班表轮施工程";

    /** Keeps a reply within WeChat's limit. The page shows all of a note. */
    private static final int LONGEST_NOTE = 200;

    private final ActivityService service;
    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final DutyCommands duties;
    private final AbsenceCommands absences;
    private final OwnPlaces places;
    private final Audience audience;
    private final ChatQuestionStore questions;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.learned(
                        "activity-list",
                        (arguments, context) ->
                                list(arguments, context, activity -> activity.kind() != Activity.Kind.WORKS)),
                ChatCommand.learned(
                        "duty-list",
                        (arguments, context) ->
                                list(arguments, context, activity -> activity.kind() == Activity.Kind.DUTY)),
                ChatCommand.learned(
                        "works-list",
                        (arguments, context) ->
                                list(arguments, context, activity -> activity.kind() == Activity.Kind.WORKS)),
                ChatCommand.of(
                        "activity",
                        (arguments, context) -> activities
                                .find(arguments.option())
                                .filter(Activity::isOpen)
                                .filterWhen(activity -> audience.includes(context, activity))
                                .map(notices::invitation)),
                ChatCommand.of(ActivityNotices.POSTER, this::showScanned, SCANNED),
                ChatCommand.of(ActivityNotices.SIGN_UP, this::signUp),
                ChatCommand.exact(
                        "activity-people", ChatCommand.Reader.matching(HeadCount.COMMAND), this::correctPeople),
                ChatCommand.of(
                        ActivityService.REMINDER,
                        (arguments, context) -> arguments.option() == 1
                                ? Mono.just(Notice.of("activity-see-you"))
                                : absences.cancel(arguments.number(), "", context)),
                ChatCommand.learned(
                        "sign-in",
                        (arguments, context) -> own(context)
                                .filter(this::isNow)
                                .next()
                                .flatMap(activity -> context.isListed("sign-in", arguments.words())
                                        ? signIn(activity, context)
                                        : Mono.just(notices.notice(ARRIVED, activity)
                                                .asking(ChatQuestion.choice(ARRIVED, activity.id())
                                                        .asFollowUp())))),
                ChatCommand.of(
                        ARRIVED,
                        (arguments, context) -> own(context)
                                .filter(activity -> activity.id() == arguments.number() && isNow(activity))
                                .next()
                                .flatMap(activity -> arguments.option() == 1
                                        ? signIn(activity, context)
                                        : Mono.just(Notice.of("activity-see-you")))),
                ChatCommand.of(
                        "activity-sign-in",
                        (arguments, context) -> activities
                                .find(arguments.number())
                                .filter(this::isNow)
                                .flatMap(activity -> signIn(activity, context))
                                .defaultIfEmpty(Notice.of("activity-not-now")),
                        SCANNED),
                ChatCommand.of(
                        "activity-rating",
                        (arguments, context) -> activities
                                .signUps(arguments.number(), context.sender())
                                .next()
                                .filter(own -> own.attended() && arguments.option() >= 1 && arguments.option() <= 5)
                                .flatMap(own -> activities
                                        .attend(own, arguments.option())
                                        .thenReturn(Notice.of("activity-rated").with("count", arguments.option())))));
    }

    /** Not all that the office plans is entered here, so a question for something else goes to staff. */
    private Mono<Notice> list(Arguments question, MessageContext context, Predicate<Activity> wanted) {
        return activities
                .open()
                .filter(wanted)
                .collectList()
                .filter(all -> !context.isInDialog() && isKnown(question.words(), all, context))
                .flatMap(all -> Flux.fromIterable(all)
                        .filterWhen(activity -> audience.includes(context, activity), 1)
                        .take(9)
                        .collectList()
                        .map(near -> {
                            boolean homeMatters = context.home() == null && !all.isEmpty();
                            return switch (near.size()) {
                                case 0 -> Notice.of(homeMatters ? "activity-none-without-home" : "activity-none");
                                case 1 -> notices.invitation(near.get(0));
                                default -> Notice.of("activity-list").asking(choice("activity", near));
                            };
                        }));
    }

    private static boolean isKnown(String question, List<Activity> all, MessageContext context) {
        String particular = question.replaceAll("[" + ANY_ACTIVITY + "]", " ");
        return !context.asksForMoreThan(question, ANY_ACTIVITY)
                || all.stream()
                        .anyMatch(activity ->
                                SharedCharacters.sharedWords(particular, activity.title() + activity.description())
                                        > 0);
    }

    private Mono<Notice> showScanned(Arguments arguments, MessageContext context) {
        return activities
                .find(arguments.number())
                .filter(activity -> activity.kind() != Activity.Kind.WORKS)
                .zipWhen(activity -> audience.includes(context, activity), (activity, invited) -> {
                    if (!activity.isOpen()) {
                        return notices.notice("activity-over", activity);
                    }
                    return invited
                            ? notices.invitation(activity)
                            : notices.notice(
                                    context.home() == null ? "activity-home-needed" : "activity-elsewhere", activity);
                });
    }

    static ChatQuestion choice(String command, List<Activity> all) {
        return ChatQuestion.choice(command, 0)
                .withOptions(all.stream()
                        .map(each -> ChatQuestion.Option.of(each.id(), each.title()))
                        .toList())
                .asFollowUp();
    }

    private Mono<Notice> signUp(Arguments arguments, MessageContext context) {
        return activities
                .find(arguments.number())
                .filterWhen(activity -> audience.includes(context, activity))
                .flatMap(activity -> {
                    List<Integer> chosen = arguments.options();
                    if (chosen.size() > 1 && activity.kind() == Activity.Kind.DUTY) {
                        return duties.join(activity, chosen, arguments.comment(), context);
                    }
                    int option = chosen.isEmpty() ? 0 : chosen.get(0);
                    if (option == 0 || activity.slot(1).isEmpty() && option == 2) {
                        return absences.cancel(activity.id(), "", context)
                                .defaultIfEmpty(Notice.of("activity-declined"));
                    }
                    return service.signUp(
                                    activity.id(), context.sender(), context.homeName(), option, arguments.comment())
                            .flatMap(own -> activity.kind() == Activity.Kind.EVENT
                                    ? book(activity, own, context)
                                    : activity.kind() == Activity.Kind.DUTY && own.waiting() == 0
                                            ? duties.joined(
                                                    activity,
                                                    arguments.comment(),
                                                    context,
                                                    notices.notice("duty-joined", activity)
                                                            .with("text", activity.slot(own.slot())))
                                            : Mono.just(receipt(activity, List.of(own))))
                            .defaultIfEmpty(notices.notice("activity-over", activity));
                });
    }

    /** Without a number in the words, a repeated or changed sign-up is for as many people as before. */
    private Mono<Notice> book(Activity event, SignUp own, MessageContext context) {
        String words = context.content() instanceof InboundMessage.Content.Text said ? said.text() : "";
        String rest = words.replace(event.title(), "").replace(event.slot(own.slot()), "");
        return activities.signUps(event.id(), context.sender()).collectList().flatMap(all -> {
            List<SignUp> former = all.stream()
                    .filter(each -> isChange(context) && each.slot() != own.slot())
                    .toList();
            long before = Math.max(
                    all.stream().filter(each -> each.slot() == own.slot()).count(),
                    former.stream()
                            .filter(each -> each.slot() == former.get(0).slot())
                            .count());
            return service.setPeople(own, HeadCount.in(rest, (int) before))
                    .delayUntil(seats -> seats.stream().allMatch(seat -> seat.waiting() == 0)
                            ? service.cancel(Flux.fromIterable(former))
                            : Mono.empty())
                    .map(seats -> receipt(event, seats));
        });
    }

    /** 一共两位 is about the latest sign-up for an event. Whoever has a ticket may mean that, unless the receipt came just before. */
    private Mono<Notice> correctPeople(Arguments count, MessageContext context) {
        Mono<Boolean> meant = context.subjects().tickets()
                ? questions
                        .findOpen(context)
                        .any(asked ->
                                asked.adjacent() && asked.question().command().equals(ActivityNotices.SIGN_UP))
                : Mono.just(!context.isInDialog());
        return meant.filter(yes -> yes)
                .flatMapMany(yes -> own(context))
                .filter(activity -> activity.kind() == Activity.Kind.EVENT)
                .concatMap(event -> activities.signUps(event.id(), context.sender()))
                .sort(Comparator.comparingLong(SignUp::id).reversed())
                .next()
                .flatMap(latest -> service.setPeople(latest, ChineseNumerals.parse(count.words())))
                .flatMap(seats -> activities.find(seats.get(0).activityId()).map(event -> receipt(event, seats)));
    }

    /** Says how many of a resident's seats in one slot are taken, and how many wait. */
    private Notice receipt(Activity activity, List<SignUp> seats) {
        SignUp first = seats.get(0);
        long waiting = seats.stream().filter(seat -> seat.waiting() > 0).count();
        Notice reply = first.waiting() > 0
                ? notices.notice("activity-waiting", activity).with("count", first.waiting())
                : notices.notice(seats.size() > 1 ? "activity-signed-up-several" : "activity-signed-up", activity)
                        .with("count", activity.kind() == Activity.Kind.EVENT ? seats.size() - waiting : "");
        return reply.with("text", activity.slot(first.slot()))
                .with("next", seats.size() > 1 && waiting > 0 ? waiting : "")
                .with("note", Excerpt.of(first.note(), LONGEST_NOTE))
                .asking(Objects.requireNonNull(notices.invitation(activity).question())
                        .asFollowUp());
    }

    /** 改成量血压 frees the former slot, but 再加个量血压 keeps it. */
    private static boolean isChange(MessageContext context) {
        return context.content() instanceof InboundMessage.Content.Text said
                && said.text().matches(".*(?:[改换][成为到选]|错了).*");
    }

    private Flux<Activity> own(MessageContext context) {
        return places.of(context.sender()).map(OwnPlaces.Own::activity);
    }

    private boolean isNow(Activity activity) {
        return activity.isOpen()
                && activity.kind() != Activity.Kind.DUTY
                && clock.instant().isAfter(activity.startsAt().minus(Duration.ofHours(2)));
    }

    private Mono<Notice> signIn(Activity activity, MessageContext context) {
        return activities
                .signUps(activity.id(), context.sender())
                .next()
                .switchIfEmpty(service.signUp(activity.id(), context.sender(), context.homeName(), 1, ""))
                .flatMap(own -> activities.attend(own, 0).thenReturn(notices.notice("activity-signed-in", activity)));
    }
}
