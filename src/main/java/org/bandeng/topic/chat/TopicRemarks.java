package org.bandeng.topic.chat;

import java.time.Clock;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.conversation.command.RemarkService;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps a resident's own words about a public topic for its convenor, and asks for the answer that they may have meant. */
@Component
@RequiredArgsConstructor
class TopicRemarks {

    private final TopicRepository topics;
    private final FeatureQuestions questions;
    private final PollRepository polls;
    private final PollService pollService;
    private final TopicNotifications notices;
    private final TopicStates states;
    private final MeetingReplyCommands meetings;
    private final RemarkService remarks;
    private final Clock clock;

    private record Said(Topic topic, String words, MessageContext context) {

        boolean asks() {
            return context.isQuestion(words);
        }

        boolean isOnTopic() {
            return new TopicAnswer(TopicNotifications.newsOf(topic), words).isOnTopic();
        }
    }

    /** Returns empty for a topic that is not public. */
    Mono<Notice> take(Topic topic, String words, MessageContext context) {
        Said said = new Said(topic, words, context);
        return !topic.isPublic()
                ? Mono.empty()
                : polls.openOf(topic.id())
                        .filterWhen(poll -> pollService.asks(poll, context.resident(), context.directory()))
                        .flatMap(poll ->
                                polls.hasVoted(poll, context.sender()).flatMap(voted -> duringPoll(said, poll, voted)))
                        .switchIfEmpty(Mono.defer(() -> withoutPoll(said)));
    }

    private Mono<Notice> duringPoll(Said said, Poll poll, boolean voted) {
        TopicAnswer answer = new TopicAnswer(TopicNotifications.questionOf(poll), said.words);
        if (said.asks() && answer.likely().isEmpty()) {
            return askedInPoll(said, voted, answer.takesSide() || (voted && answer.isOnTopic()));
        }
        if (isAboutMeeting(said, answer)) {
            return withoutPoll(said);
        }
        return opinionInPoll(said, poll, voted, answer);
    }

    /** One clause that answers the invitation is no opinion, although 下午的会我参加 may share a word with an option. */
    private boolean isAboutMeeting(Said said, TopicAnswer answer) {
        boolean replies = meetings.mayAnswer(said.topic, said.words, said.context);
        if (answer.isOnTopic() || answer.likely().isPresent()) {
            return replies
                    && Clauses.of(said.words).size() == 1
                    && !answer.takesSide()
                    && answer.chosen().isEmpty();
        }
        return replies || said.topic.chairId() != null;
    }

    private Mono<Notice> opinionInPoll(Said said, Poll poll, boolean voted, TopicAnswer answer) {
        Optional<ChatQuestion.Option> likely =
                answer.likely().filter(any -> !poll.multiple() && !YesNo.isNo(said.words));
        // Such words show how their writer votes, so the inbox must not have them under a name.
        boolean secret = answer.isOnTopic() || likely.isPresent() || !VoteReasons.standsAlone(said.words);
        return (secret ? passOnUnnamed(said) : passOn(said))
                .map(entry -> voted && (likely.isEmpty() || answer.chosen().isEmpty())
                        ? afterVote(said, poll, entry)
                        : likely.map(option -> suggestion(said, poll, option, entry))
                                .orElseGet(() -> options(said, poll)))
                .map(reply -> secret ? reply.asConfidential() : reply);
    }

    private Mono<Notice> askedInPoll(Said said, boolean voted, boolean secret) {
        return (secret ? passOnUnnamed(said) : passOn(said))
                .flatMap(entry -> withState(voted ? "poll-asked-voted" : "poll-asked", said, entry))
                .map(reply -> secret ? reply.asConfidential() : reply);
    }

    /** Words that are no reason, such as 按错了, may want to change the vote. */
    private Notice afterVote(Said said, Poll poll, long entry) {
        return VoteReasons.standsAlone(said.words)
                ? noted(VoteReasons.isPublic(said.words) ? "poll-noted-publish" : "poll-noted-voted", said, entry)
                : notices.notice("poll-unchanged", said.topic)
                        .asking(TopicNotifications.questionOf(poll).asFollowUp());
    }

    private Notice suggestion(Said said, Poll poll, ChatQuestion.Option option, long entry) {
        boolean reason = VoteReasons.standsAlone(said.words)
                && new TopicAnswer(TopicNotifications.questionOf(poll), said.words)
                        .plain()
                        .filter(vote -> vote.comment().isEmpty())
                        .isEmpty()
                && VoteReasons.isPublic(said.words)
                && !YesNo.isNo(Clauses.itemized(said.words).get(0));
        return notices.notice(reason ? "poll-confirm-reason" : "poll-confirm", said.topic)
                .with("text", option.caption())
                .asking(PollCommands.suggesting(poll, option, reason ? entry : 0));
    }

    private Notice options(Said said, Poll poll) {
        return notices.notice(YesNo.of(said.words).isAnswer() ? "poll-which" : "poll-noted", said.topic)
                .asking(TopicNotifications.questionOf(poll));
    }

    private Mono<Notice> withoutPoll(Said said) {
        return passOn(said)
                .flatMap(entry -> said.asks()
                        ? withState("topic-asked", said, entry)
                        : questions
                                .justAsked(said.context)
                                .any(asked -> asked.command().equals(TopicCommands.OPINION))
                                .flatMap(invited -> receipt(said, entry, invited || said.isOnTopic())));
    }

    private Mono<Notice> receipt(Said said, long entry, boolean opinion) {
        boolean publishable =
                opinion && entry != 0 && said.topic.status() == Topic.Status.OPEN && VoteReasons.isPublic(said.words);
        return meetings.ask(said.topic, said.words, opinion, said.context)
                .switchIfEmpty(askForRating(said))
                .defaultIfEmpty(noted(publishable ? "topic-noted-publish" : "topic-noted", said, entry));
    }

    private Mono<Notice> askForRating(Said said) {
        // Whoever has rated is only asked again if they seem to correct it.
        boolean corrects = RatingParser.ownsMistake(said.words)
                || RatingParser.find(said.words).isPresent();
        return (corrects ? Mono.just(notices.status(said.topic)) : states.status(said.topic, said.context.sender()))
                .mapNotNull(Notice::question)
                .filter(question -> question.type() == ChatQuestion.Type.RATING)
                .map(question -> notices.notice(corrects ? "topic-rating-again" : "topic-noted-rating", said.topic)
                        .asking(question));
    }

    private Mono<Notice> withState(String name, Said said, long entry) {
        return states.of(said.topic).map(state -> noted(name, said, entry).with("list", state));
    }

    private Notice noted(String name, Said said, long entry) {
        return notices.notice(name, said.topic)
                .asking(entry == 0 ? TopicNotifications.newsOf(said.topic) : TopicCommands.after(said.topic, entry));
    }

    private Mono<Long> passOn(Said said) {
        return remarks.queue(said.topic.subject(), said.topic.convenorId(), said.context)
                .then(passOnUnnamed(said));
    }

    private Mono<Long> passOnUnnamed(Said said) {
        return isQuiet(said.topic)
                .flatMap(quiet -> keep(said)
                        .delayUntil(entry -> quiet && entry != 0
                                ? remarks.push(about(said.topic), said.words, said.context)
                                : Mono.empty()));
    }

    /** A whole building answers at once, and WeChat allows few messages. So only the first of a run is pushed. */
    private Mono<Boolean> isQuiet(Topic topic) {
        return topics.entries(topic.id(), TopicEntry.Kind.FEEDBACK)
                .all(entry -> entry.at().plus(Subject.GAP).isBefore(clock.instant()));
    }

    private RemarkService.About about(Topic topic) {
        return new RemarkService.About(topic.subject(), topic.title(), topic.convenorId(), notices.inboxPage(topic));
    }

    /** Returns the id of the private entry; 0 for a bare yes or no, which says nothing by itself. */
    private Mono<Long> keep(Said said) {
        return YesNo.fitsAnyQuestion(said.words) || YesNo.isNo(said.words)
                ? Mono.just(0L)
                : topics.addEntry(
                        said.topic.id(), TopicEntry.Kind.FEEDBACK, said.context.sender(), "", said.words, null);
    }
}
