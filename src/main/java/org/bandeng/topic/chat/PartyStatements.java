package org.bandeng.topic.chat;

import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.FeatureQuestions;
import org.bandeng.conversation.command.RemarkService;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Subject;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Brings what somebody in a closed topic writes to the mediator, as it was written and with no label. */
@Component
@RequiredArgsConstructor
class PartyStatements {

    static final String STATEMENT = "negotiation-statement";
    static final String SHARE = "negotiation-share";

    /** Turns a statement into an ordinary message. */
    static final String NOT_MEANT = "negotiation-not-meant";

    private static final String SHARE_UNCLEAR = "negotiation-share-unclear";

    private final NegotiationService service;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final RemarkService remarks;
    private final FeatureQuestions questions;
    private final Clock clock;

    /**
     * Returns empty if the topic was given up, or the sender is not in it.
     *
     * @param words empty for a picture
     */
    Mono<Notice> take(Topic topic, String words, MessageContext context) {
        return participants
                .find(topic.id(), context.sender())
                .filter(any -> topic.closed() && (topic.isActive() || topic.status() == Topic.Status.DONE))
                // A conversation in the mediator's queue would show who a member is.
                .flatMap(author -> (author.role() == Participant.Role.MEMBER
                                ? Mono.<Void>empty()
                                : remarks.queue(topic.subject(), topic.convenorId(), context))
                        .then(alertMediator(topic, context))
                        .then(topics.addEntry(
                                topic.id(),
                                TopicEntry.Kind.STATEMENT,
                                context.sender(),
                                author.name(),
                                words,
                                words.isEmpty() ? context.media() : null))
                        .flatMap(entry -> words.isEmpty()
                                ? Mono.just(notices.notice("negotiation-photo", topic))
                                : afterShareQuestion(topic, words, context)
                                        .switchIfEmpty(afterLateConsent(topic, words, context))
                                        .switchIfEmpty(Mono.defer(() -> reply(topic, author, entry, words, context)))))
                .map(reply -> withNumbers(reply, context.read(words, "")));
    }

    /** The mediator may not look for hours. */
    private Notice withNumbers(Notice reply, Message said) {
        return said.mayTellOfHarm() || said.dangerSign().isPresent()
                ? reply.with("next", notifications.text(Notice.of("negotiation-danger")))
                : reply;
    }

    /** WeChat allows few messages, so a run of statements sends one. */
    private Mono<Void> alertMediator(Topic topic, MessageContext context) {
        return topics.entries(topic.id())
                .takeLast(1)
                .any(last -> context.sender().equals(last.residentId())
                        && last.at().plus(Subject.GAP).isAfter(clock.instant()))
                .flatMap(goesOn -> goesOn
                        ? Mono.empty()
                        : notices.toConvenor(topic, notices.notice("negotiation-attention", topic)));
    }

    private Mono<Notice> reply(Topic topic, Participant author, long entry, String words, MessageContext context) {
        boolean negotiates = author.role() == Participant.Role.PARTY && topic.status() == Topic.Status.OPEN;
        if (negotiates && !topic.decision().isEmpty()) {
            return besideTerms(topic, author, words, context);
        }
        // An amount may be a party's secret limit. The other side sees it only if the party says so.
        if (negotiates && TopicEntry.namesAmount(words)) {
            return Mono.just(notices.notice(SHARE, topic)
                    .asking(ChatQuestion.choice(SHARE, entry).asFollowUp()));
        }
        String name = context.isQuestion(words) ? "negotiation-asked" : "negotiation-stated";
        boolean seesOffers = topic.status() == Topic.Status.OPEN && author.role() != Participant.Role.MEMBER;
        return (seesOffers ? withOffers(name, topic) : Mono.just(notices.notice(name, topic)))
                .map(reply -> reply.with("summary", topic.status() == Topic.Status.OPEN ? "" : topic.decision())
                        .asking(ChatQuestion.choice(NOT_MEANT, entry)
                                .withContext(topic.keywords())
                                .asFollowUp()));
    }

    Mono<Notice> withOffers(String notice, Topic topic) {
        return topics.entries(topic.id(), TopicEntry.Kind.OFFER)
                .collectMap(
                        TopicEntry::author,
                        offer -> notifications.text(TopicNotifications.lineOf(offer)),
                        LinkedHashMap::new)
                .map(offers -> notices.notice(notice, topic).with("list", offers.values()));
    }

    /** Another message may have come between the question and its answer, so the bot shows the words and asks again. */
    private Mono<Notice> afterLateConsent(Topic topic, String words, MessageContext context) {
        return Mono.just(shareQuestion(topic, 0))
                .filter(asked -> words.startsWith(asked.options().get(0).caption()))
                .flatMapMany(any -> topics.entries(topic.id(), TopicEntry.Kind.STATEMENT))
                .filter(entry ->
                        context.sender().equals(entry.residentId()) && (entry.awaitsConsent() || entry.isWithheld()))
                .takeLast(1)
                .next()
                .map(entry -> askAgain(topic, entry));
    }

    /** 行，给他们看吧 is no listed answer, but its writer believes that it counts. Words with an amount are a new offer. */
    private Mono<Notice> afterShareQuestion(Topic topic, String words, MessageContext context) {
        // After any other statement, 给对方看 may mean that statement.
        boolean answers = words.contains("看")
                || Clauses.itemized(words).stream().anyMatch(clause -> YesNo.isYes(clause) || YesNo.isNo(clause));
        return questions
                .justAsked(context)
                .filter(any -> answers)
                .filter(asked ->
                        asked.command().equals(SHARE) || asked.command().equals(NegotiationService.SHARE_REQUEST))
                .filter(asked -> asked.unclear() == null
                        && !TopicEntry.namesAmount(words)
                        && topic.decision().isEmpty())
                .next()
                .flatMap(asked -> topics.entry(asked.subject()))
                .filter(entry -> entry.topicId() == topic.id())
                .map(entry -> askAgain(topic, entry)
                        .asking(shareQuestion(topic, entry.id()).askedAgainAfter(words)));
    }

    /** Shows a statement to its author, and asks once more whether the other side may see it. */
    Notice askAgain(Topic topic, TopicEntry entry) {
        return notices.notice(SHARE_UNCLEAR, topic)
                .with("text", entry.content())
                .asking(shareQuestion(topic, entry.id()));
    }

    /** The reply says that nothing was shown, so a 好的 after it is no consent. */
    private ChatQuestion shareQuestion(Topic topic, long entry) {
        Notice notice = notices.notice(SHARE_UNCLEAR, topic)
                .asking(ChatQuestion.choice(NegotiationService.SHARE_REQUEST, entry)
                        .asFollowUp());
        ChatQuestion asked =
                Objects.requireNonNull(notifications.render(notice).notice().question());
        return asked.withOptions(asked.options().stream()
                .map(option -> new ChatQuestion.Option(
                        option.value(),
                        option.wordings().stream()
                                .filter(each -> each.equals(option.caption()) || !YesNo.isYes(each))
                                .toList()))
                .toList());
    }

    private Mono<Notice> besideTerms(Topic topic, Participant party, String words, MessageContext context) {
        // Any statement may take the confirmation back, and its writer must not be bound by the other side's yes a
        // moment later.
        boolean stands = party.confirmed() && context.isQuestion(words) && !TopicEntry.namesAmount(words);
        Notice reply = notices.notice(stands ? "negotiation-stated-confirmed" : "negotiation-stated-terms", topic);
        return participants
                .confirm(topic.id(), party.id(), stands)
                .then(service.question(topic))
                .mapNotNull(Notice::question)
                .map(terms -> context.mayBeReport(words)
                        ? reply.with("text", words).asking(terms.askedAgainAfter(words))
                        : reply.asking(terms));
    }
}
