package org.bandeng.ticket.leave;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatCommand.Flag;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.nlu.time.LeaveReader;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes a colleague's leave in the chat. Offers that were passed on do not come back, so a guess is confirmed first. */
@Component
@RequiredArgsConstructor
class LeaveCommands implements ChatFeature {

    private static final String DAY = "away-day";
    private static final String CONFIRM = "away-confirm";

    private final StaffRepository staff;
    private final LeaveService leaves;
    private final Clock clock;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.exact(
                        "away-until",
                        text -> Optional.of(text).filter(any -> isAboutOwnLeave(text)),
                        ofStaff((member, said) -> request(
                                member, read(said.words()), read(said.words()).isCommand())),
                        Flag.STAFF),
                ChatCommand.learned("away", ofStaff((member, said) -> request(member, read(said.words()), false))),
                ChatCommand.of(DAY, ofStaff(this::answerDay), Flag.SPOKEN),
                ChatCommand.of(CONFIRM, ofStaff(this::confirm)),
                ChatCommand.exact(
                        "back-now",
                        ChatCommand.Reader.matching("我?销假了?"),
                        ofStaff((member, said) -> end(member).defaultIfEmpty(Notice.of("away-none"))),
                        Flag.STAFF),
                ChatCommand.learned("back", ofStaff((member, said) -> end(member))));
    }

    private ChatCommand.Action ofStaff(BiFunction<StaffMember, Arguments, Mono<Notice>> action) {
        return (said, context) -> staff.findByResident(context.sender()).flatMap(member -> action.apply(member, said));
    }

    /** A repairer also says when a resident is back. That is left to the interpreter. */
    private boolean isAboutOwnLeave(String text) {
        LeaveReader words = read(text);
        return words.isCommand() || words.namesOwnReturn();
    }

    private LeaveReader read(String text) {
        return new LeaveReader(LocalDate.now(clock), text);
    }

    private Mono<Notice> request(StaffMember member, LeaveReader words, boolean exact) {
        LocalDate back = words.back().orElse(null);
        if (back == null || !leaves.allows(back)) {
            return Mono.just(Notice.of(back == null ? DAY : "away-day-again")
                    .with("count", LeaveService.LONGEST_DAYS)
                    .asking(ChatQuestion.of(ChatQuestion.Type.TEXT, DAY, 0)));
        }
        boolean later = words.start().isAfter(LocalDate.now(clock));
        return exact && !later
                ? start(member, back)
                : Mono.just(Notice.of(later ? "away-later" : CONFIRM)
                        .with("time", ChineseDates.format(words.start()))
                        .with("due", ChineseDates.format(back))
                        .asking(ChatQuestion.choice(CONFIRM, back.toEpochDay()).asFollowUp()));
    }

    /** Other words are no answer, and are read as usual. */
    private Mono<Notice> answerDay(StaffMember member, Arguments said) {
        LeaveReader words = read(said.words());
        return words.isOnlyDays() && words.back().isPresent() ? request(member, words, true) : Mono.empty();
    }

    /** A button may be tapped after its day has come. */
    private Mono<Notice> confirm(StaffMember member, Arguments said) {
        LocalDate back = LocalDate.ofEpochDay(Math.min(said.number(), LocalDate.MAX.toEpochDay()));
        return said.option() == 1 && leaves.allows(back) ? start(member, back) : Mono.just(Notice.of("away-unchanged"));
    }

    private Mono<Notice> start(StaffMember member, LocalDate back) {
        return leaves.start(member, back, member.id())
                .thenMany(Mono.defer(
                        () -> leaves.acceptedJobsOf(member.id(), back).collectList()))
                .next()
                .map(jobs -> leaves.about(jobs.isEmpty() ? "away-started" : "away-started-jobs", back, jobs));
    }

    private Mono<Notice> end(StaffMember member) {
        return leaves.end(member, member.id()).filter(ended -> ended).map(ended -> Notice.of("away-ended"));
    }
}
