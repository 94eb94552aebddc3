package org.bandeng.topic.chat;

import static org.bandeng.conversation.command.ChatCommand.Flag.CONFIDENTIAL;
import static org.bandeng.conversation.command.ChatCommand.Flag.PICTURES;
import static org.bandeng.conversation.command.ChatCommand.Flag.SCANNED;
import static org.bandeng.notification.ChatQuestion.Type.TEXT;
import static org.bandeng.topic.Participant.Role.MEMBER;
import static org.bandeng.topic.Participant.Role.PARTY;
import static org.bandeng.topic.chat.PartyStatements.SHARE;
import static org.bandeng.topic.chat.PartyStatements.STATEMENT;

import java.util.List;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.ConfidentialSenders;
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

/** Takes what the parties of a closed topic write. Nothing of it appears in the ordinary inbox. */
@Component
@RequiredArgsConstructor
class NegotiationCommands implements ChatFeature, ConfidentialSenders {

    private final NegotiationService service;
    private final PartyStatements statements;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final NotificationService notifications;

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.exact(
                        "negotiation-code",
                        ChatCommand.Reader.matching(
                                "[^A-Za-z0-9]{0,10}((?=.*[A-Za-z])[A-Za-z2-9]{4}[- ]?[A-Za-z2-9]{4})"),
                        this::join,
                        CONFIDENTIAL),
                ChatCommand.of(
                        "negotiation",
                        (arguments, context) ->
                                join(arguments, context).defaultIfEmpty(Notice.of("negotiation-code-used")),
                        CONFIDENTIAL,
                        SCANNED),
                ChatCommand.of(STATEMENT, this::state, CONFIDENTIAL, PICTURES),
                ChatCommand.of(SHARE, this::share, CONFIDENTIAL, ChatCommand.Flag.STRICT),
                ChatCommand.of(NegotiationService.SHARE_REQUEST, this::share, CONFIDENTIAL, ChatCommand.Flag.STRICT),
                ChatCommand.of(NegotiationService.TERMS, this::confirm, CONFIDENTIAL, ChatCommand.Flag.STRICT),
                ChatCommand.of(NegotiationService.FOLLOW_UP, this::followUp, CONFIDENTIAL, ChatCommand.Flag.STRICT));
    }

    @Override
    public Mono<Boolean> includes(ResidentId resident) {
        return participants.isInClosedTopic(resident);
    }

    @Override
    public Mono<Boolean> hasIncluded(ResidentId resident) {
        return participants.hasBeenInClosedTopic(resident);
    }

    private Mono<Notice> join(Arguments arguments, MessageContext context) {
        return service.join(arguments.words().replaceAll("[- ]", "").toUpperCase(Locale.ROOT), context.sender())
                .flatMap(topic -> show(topic, context));
    }
    /** Says where a closed topic stands; empty for somebody who is not in it. */
    Mono<Notice> show(Topic topic, MessageContext context) {
        return participants
                .find(topic.id(), context.sender())
                .flatMap(participant -> service.question(topic)
                        .filter(question -> participant.role() == PARTY && !participant.confirmed())
                        .switchIfEmpty(status(topic, participant)
                                .flatMap(status -> withShareRequest(status, topic, context))));
    }

    private Mono<Notice> status(Topic topic, Participant participant) {
        if (topic.status() != Topic.Status.OPEN) {
            return Mono.just(notices.status(topic));
        }
        if (participant.role() != PARTY) {
            return Mono.just(
                    notices.notice(participant.role() == MEMBER ? "negotiation-member" : "negotiation-adviser", topic)
                            .asking(
                                    participant.role() == MEMBER
                                            ? listening(topic)
                                            : ChatQuestion.of(TEXT, STATEMENT, topic.id())));
        }
        return statements
                .withOffers("negotiation-open", topic)
                .map(notice -> notice.with("text", participant.name()).asking(listening(topic)));
    }

    /** Ends a reply with the mediator's oldest request that the sender has not answered, if there is one. */
    private Mono<Notice> withShareRequest(Notice reply, Topic topic, MessageContext context) {
        return topics.entries(topic.id())
                .filter(entry -> topic.isActive()
                        && entry.awaitsConsent()
                        && context.sender().equals(entry.residentId()))
                .next()
                .map(entry -> service.shareRequest(topic, entry).with("list", List.of(notifications.text(reply))))
                .defaultIfEmpty(reply);
    }

    private static ChatQuestion listening(Topic topic) {
        return ChatQuestion.of(ChatQuestion.Type.STATEMENTS, STATEMENT, topic.id());
    }

    private Mono<Notice> state(Arguments arguments, MessageContext context) {
        String words = arguments.words();
        boolean repair = context.isReport(words) && words.matches("[^我他她赔]*(?:号楼|单元|楼道|电梯|路灯)[^我他她赔]*");
        // A ticket would show who a member is, so only their own 别的事 makes one of their words.
        return participants
                .find(arguments.number(), context.sender())
                .filter(author -> author.role() == MEMBER)
                .hasElement()
                .flatMap(anonymous -> repair && !anonymous
                        ? Mono.just(Notice.of("answer-not-meant").with(ChatCommand.FORWARD, words))
                        : topics.find(arguments.number())
                                .filter(topic -> topic.closed()
                                        && (topic.status() == Topic.Status.OPEN
                                                || (topic.isActive()
                                                        && (anonymous
                                                                || !arguments
                                                                        .comment()
                                                                        .isEmpty()))))
                                .flatMap(topic -> statements.take(topic, words, context)));
    }

    private Mono<Notice> share(Arguments arguments, MessageContext context) {
        return topics.entry(arguments.number())
                .filter(entry -> context.sender().equals(entry.residentId())
                        && (entry.kind() == TopicEntry.Kind.STATEMENT
                                || entry.kind() == TopicEntry.Kind.OFFER && arguments.option() == 2))
                .flatMap(entry -> participants
                        .find(entry.topicId(), context.sender())
                        .filter(author -> author.role() != MEMBER)
                        .flatMap(author -> topics.find(entry.topicId()).flatMap(topic -> switch (arguments.option()) {
                            case 1 ->
                                arguments.comment().isEmpty()
                                        ? offer(entry, topic)
                                        : askAgain(entry, author, topic, arguments.comment());
                            case 3 ->
                                topics.deleteEntry(topic.id(), entry.id())
                                        .thenReturn(Notice.of("answer-not-meant")
                                                .with(ChatCommand.FORWARD, entry.content()));
                            default -> refuse(entry, author, topic, arguments.comment());
                        })));
    }

    private Mono<Notice> offer(TopicEntry entry, Topic topic) {
        return topics.makeOffer(topic.id(), entry.id())
                .then(service.announceOffer(topic.id(), entry.residentId()))
                .then(notices.toConvenor(topic, notices.notice("negotiation-attention", topic)))
                .then(statements.withOffers("negotiation-offered", topic));
    }

    /** 给他看，不过要把药名去掉 is no consent to showing these words. */
    private Mono<Notice> askAgain(TopicEntry entry, Participant author, Topic topic, String words) {
        return note(author, "negotiation-entry-share-unclear", words).thenReturn(statements.askAgain(topic, entry));
    }

    /** A party who tapped the wrong choice can take an offer back, but the other side may have read it. */
    private Mono<Notice> refuse(TopicEntry entry, Participant party, Topic topic, String reason) {
        return topics.withhold(topic.id(), entry.id())
                .then(note(party, "negotiation-entry-withheld", reason))
                .then(
                        entry.awaitsConsent()
                                ? notices.toConvenor(topic, notices.notice("negotiation-attention", topic))
                                : Mono.empty())
                .thenReturn(notices.notice(
                        entry.kind() == TopicEntry.Kind.OFFER ? "negotiation-offer-withdrawn" : "negotiation-withheld",
                        topic));
    }

    /** 同意，但是要先付钱 is no confirmation of these terms. */
    private Mono<Notice> confirm(Arguments arguments, MessageContext context) {
        boolean agrees = arguments.option() == 1;
        boolean conditional = agrees && !arguments.comment().isEmpty();
        return topics.entry(arguments.number())
                .flatMap(terms -> party(terms.topicId(), context))
                .flatMap(party -> (conditional
                                ? topics.find(party.topicId())
                                        .flatMap(topic -> statements.take(topic, arguments.comment(), context))
                                : service.answer(party.topicId(), party.id(), arguments.number(), agrees)
                                        .delayUntil(topic -> note(
                                                party,
                                                agrees ? "negotiation-entry-confirmed" : "negotiation-entry-refused",
                                                arguments.comment()))
                                        .map(topic -> topic.status() == Topic.Status.OPEN
                                                ? notices.notice(
                                                                agrees
                                                                        ? "negotiation-confirmed"
                                                                        : "negotiation-refused",
                                                                topic)
                                                        .asking(listening(topic))
                                                : notices.notice("negotiation-complete", topic)))
                        .defaultIfEmpty(Notice.of("negotiation-outdated")));
    }

    private Mono<Notice> followUp(Arguments arguments, MessageContext context) {
        boolean kept = arguments.option() == 1;
        if (kept && !arguments.comment().isEmpty()) {
            // 钱给了，管子还没修 does not say that all was done.
            return topics.find(arguments.number())
                    .flatMap(topic -> statements.take(topic, arguments.comment(), context));
        }
        return party(arguments.number(), context)
                .flatMap(party ->
                        note(party, kept ? "negotiation-entry-kept" : "negotiation-entry-broken", arguments.comment()))
                .flatMap(entry -> topics.find(arguments.number()))
                .flatMap(topic -> kept
                        ? Mono.just(notices.notice("negotiation-noted", topic))
                        : notices.toConvenor(topic, notices.notice("negotiation-attention", topic))
                                .thenReturn(notices.notice("negotiation-broken", topic)
                                        .asking(ChatQuestion.of(TEXT, STATEMENT, topic.id())
                                                .withContext(NegotiationService.FOLLOW_UP))));
    }

    private Mono<Participant> party(long topic, MessageContext context) {
        return participants.find(topic, context.sender()).filter(participant -> participant.role() == PARTY);
    }

    private Mono<Long> note(Participant party, String notice, String words) {
        return topics.addEntry(
                party.topicId(),
                TopicEntry.Kind.STATEMENT,
                null,
                party.name(),
                notifications.text(Notice.of(notice)) + words,
                null);
    }
}
