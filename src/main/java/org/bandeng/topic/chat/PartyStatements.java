package org.bandeng.topic.chat;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.Subject;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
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

    private final NegotiationService service;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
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
                .flatMap(author -> alertMediator(topic, context)
                        .then(topics.addEntry(
                                topic.id(),
                                TopicEntry.Kind.STATEMENT,
                                context.sender(),
                                author.name(),
                                words,
                                words.isEmpty() ? context.media() : null))
                        .flatMap(entry -> words.isEmpty()
                                ? Mono.just(notices.notice("negotiation-photo", topic))
                                : reply(topic, author, entry, words, context)));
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
        return Mono.just(notices.notice(context.isQuestion(words) ? "negotiation-asked" : "negotiation-stated", topic)
                .with("summary", topic.status() == Topic.Status.OPEN ? "" : topic.decision())
                .asking(ChatQuestion.choice(NOT_MEANT, entry)
                        .withContext(topic.keywords())
                        .asFollowUp()));
    }

    private Mono<Notice> besideTerms(Topic topic, Participant party, String words, MessageContext context) {
        // Whoever names another amount must not be bound by the other side's yes a moment later.
        boolean stands = party.confirmed() && (context.isQuestion(words) || !TopicEntry.namesAmount(words));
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
