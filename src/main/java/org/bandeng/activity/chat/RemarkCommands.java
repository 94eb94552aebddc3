package org.bandeng.activity.chat;

import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.activity.ActivityNotices;
import org.bandeng.activity.ActivityRepository;
import org.bandeng.activity.ActivityService;
import org.bandeng.activity.Announcements;
import org.bandeng.activity.DutyService;
import org.bandeng.activity.Shift;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.conversation.command.RemarkService;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Answers questions about an announcement or an activity with its own words, and passes all else on to whoever wrote it. */
@Component
@RequiredArgsConstructor
class RemarkCommands implements ChatFeature {

    /** Shorter words, such as 好的 to a list of slots, only lack the choice. */
    private static final int LONGEST_BARE_ANSWER = 5;

    private final OwnPlaces places;
    private final AbsenceCommands absences;
    private final Organizers organizers;
    private final FeatureQuestions questions;
    private final Announcements announcements;
    private final ActivityRepository activities;
    private final ActivityNotices notices;
    private final RemarkService remarks;
    private final NotificationService notifications;
    private final PublicAddress address;

    /** @param page the path of the page that lists its remarks */
    private record Sent(
            String subject,
            String title,
            String text,
            @Nullable StaffId author,
            String page) {}

    @Override
    public List<ChatCommand> commands() {
        return Stream.of(
                        Stream.of(
                                ChatCommand.forNotes(
                                        ActivityNotices.SIGN_UP,
                                        (said, context) -> withoutSlot(said.number(), said.words(), context)),
                                ChatCommand.learned("cannot-come", this::declined)),
                        about(Announcements.NOTICE, this::announcement),
                        aboutActivity(Mono::just, ActivityNotices.SIGN_UP, ActivityService.REMINDER),
                        aboutActivity(
                                id -> activities.lockShift(id).map(Shift::activityId),
                                DutyService.REMINDER,
                                DutyService.SWAP),
                        aboutActivity(
                                id -> Mono.just(PlacePart.of(id).activity()),
                                AbsenceCommands.ABSENT,
                                AbsenceCommands.NOTED,
                                AbsenceCommands.LEAVE))
                .flatMap(commands -> commands)
                .toList();
    }

    /** Somebody without any place has nothing to cancel, so 去不成了 answers the invitation. */
    private Mono<Notice> declined(ChatCommand.Arguments said, MessageContext context) {
        return questions
                .justAsked(context)
                .filter(asked -> asked.command().equals(ActivityNotices.SIGN_UP))
                .next()
                .filter(_ -> !context.mayBeReport(said.words()))
                .filterWhen(_ -> places.of(context.sender()).hasElements().map(has -> !has))
                .flatMap(asked -> withoutSlot(asked.subject(), said.words(), context));
    }

    /** Whoever asks for a haircut in their own words would take a bare receipt for a booking, so the slots are offered again. */
    private Mono<Notice> withoutSlot(long activity, String words, MessageContext context) {
        return activities
                .find(activity)
                .filter(found -> found.isOpen() && !found.slot(1).isEmpty() && !context.isQuestion(words))
                .filterWhen(found ->
                        places.in(found.id(), context.sender()).hasElement().map(has -> !has))
                .delayUntil(found -> organizers.passOn(found, words, context))
                .map(found -> notices.notice("activity-noted-slots", found)
                        .asking(Objects.requireNonNull(notices.invitation(found).question())));
    }

    /** Somebody who has a place is shown it. Words that a model took for an unclear answer are passed on too. */
    private Stream<ChatCommand> aboutActivity(LongFunction<Mono<Long>> activityOf, String... commands) {
        LongFunction<Mono<Sent>> find = subject -> activityOf.apply(subject).flatMap(this::activity);
        ChatCommand.Action note = (said, context) -> activityOf
                .apply(said.number())
                .filter(any -> !context.isQuestion(said.words()))
                .flatMap(id -> places.in(id, context.sender()))
                .flatMap(own -> absences.noted(own, said.words(), context));
        return Stream.of(commands)
                .flatMap(command -> Stream.concat(
                        Stream.of(
                                ChatCommand.forNotes(command, note),
                                ChatCommand.of(
                                        command + ChatCommand.REMARK,
                                        (said, context) -> said.words().length() > LONGEST_BARE_ANSWER
                                                ? note.run(said, context)
                                                : Mono.empty(),
                                        ChatCommand.Flag.SPOKEN)),
                        about(command, find)));
    }

    private Stream<ChatCommand> about(String command, LongFunction<Mono<Sent>> find) {
        return Stream.of(
                ChatCommand.forQuestions(
                        command,
                        (said, context) -> find.apply(said.number())
                                .filter(sent -> context.isAnsweredBy(said.words(), sent.text))
                                .map(sent -> Notice.of("notice-quoted").with("text", sent.text))),
                ChatCommand.forNotes(
                        command,
                        (said, context) -> find.apply(said.number())
                                .delayUntil(sent -> passOn(sent, said.words(), context))
                                .map(sent -> Notice.of(
                                                context.isQuestion(said.words()) ? "notice-asked" : "notice-noted")
                                        .with("title", sent.title)
                                        .with("text", sent.text))));
    }

    private Mono<Sent> announcement(long id) {
        return announcements
                .find(id)
                .filter(found -> !found.stopped())
                .map(found -> new Sent(
                        found.subject(), found.title(), found.text(), found.authorId(), "/inbox/announcements"));
    }

    private Mono<Sent> activity(long id) {
        return activities
                .find(id)
                .filter(found -> found.isOpen())
                .map(found -> new Sent(
                        found.subject(),
                        found.title(),
                        notifications.text(
                                notices.notice("activity-facts", found).with("note", found.progress())),
                        found.organizerId(),
                        "/inbox/activities/" + id));
    }

    private Mono<Void> passOn(Sent sent, String words, MessageContext context) {
        String page = address.get().map(here -> here + sent.page).orElse("");
        return remarks.passOn(new RemarkService.About(sent.subject, sent.title, sent.author, page), words, context);
    }
}
