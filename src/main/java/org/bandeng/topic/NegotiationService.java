package org.bandeng.topic;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.topic.Participant.Role.MEMBER;
import static org.bandeng.topic.Participant.Role.PARTY;
import static org.bandeng.topic.Topic.Status.DECIDED;
import static org.bandeng.topic.Topic.Status.OPEN;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs closed topics: parties join with a code, and terms stand when every party has confirmed the same words. */
@Service
@RequiredArgsConstructor
public class NegotiationService implements JobHandler {

    /** The chat command that confirms terms. Its subject is the entry with the terms, so an old tap confirms no new ones. */
    public static final String TERMS = "negotiation-terms";

    /** The job, the notice and the chat command that ask whether the terms are kept. */
    public static final String FOLLOW_UP = "negotiation-follow-up";

    /** The notice and the chat command that ask an author, for the mediator, whether a statement may be shown. */
    public static final String SHARE_REQUEST = "negotiation-share-request";

    /** Names a message of a mediation that asks nothing, and is the subject of a party's words all the same. */
    public static final String NEWS = "negotiation-news";

    private static final Duration FOLLOW_UP_AFTER = Duration.ofDays(30);

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final LinkCodes codes;
    private final JobScheduler scheduler;
    private final Clock clock;

    /**
     * Opens a closed topic with a code for each party.
     *
     * @param members who shares one more code and speaks anonymously, such as 职工; empty: nobody
     */
    @Transactional
    public Mono<Topic> open(Topic.Draft draft, StaffId convenor, List<String> parties, String members) {
        require(parties.size() >= 2, "parties", "parties");
        return topics.insert(draft, convenor)
                .delayUntil(topic -> Flux.fromIterable(parties)
                        .concatMap(name -> participants.invite(topic.id(), PARTY, name, codes.randomCode()))
                        .then(
                                members.isEmpty()
                                        ? Mono.empty()
                                        : participants.invite(topic.id(), MEMBER, members, codes.randomCode())));
    }
    /** Invites one more participant with a code, and returns their id. */
    @Transactional
    public Mono<Long> invite(long id, Participant.Role role, String name) {
        return topics.lock(id, OPEN)
                .then(participants.invite(id, role, name, codes.randomCode()))
                .then(participants.of(id, role).last())
                .map(Participant::id);
    }

    /** Lets somebody else speak for a party. Whoever did before loses access. */
    @Transactional
    public Mono<Void> replace(long id, long party) {
        return topics.lock(id, OPEN).then(participants.renewCode(id, party, codes.randomCode()));
    }
    /** Lets a resident join; empty if the code is unknown or used. Nobody can speak for two parties. */
    @Transactional
    public Mono<Topic> join(String code, ResidentId resident) {
        return participants
                .lockInvitation(code)
                .flatMap(invitation -> topics.find(invitation.topicId())
                        .filter(Topic::isActive)
                        .delayUntil(topic -> participants
                                .find(topic.id(), resident)
                                .filter(known -> known.role() == PARTY)
                                .hasElement()
                                .filter(party -> !party)
                                .flatMap(free -> invitation.role() == MEMBER
                                        ? participants.add(topic.id(), MEMBER, resident, "")
                                        : participants.bind(invitation.id(), resident))));
    }
    /** Asks the author whether a statement may be shown to the other side. Fails if they have withheld it or have left. */
    @Transactional
    public Mono<Void> askToShare(long id, long statement) {
        return topics.lock(id, OPEN, DECIDED)
                .flatMap(topic -> topics.entry(statement)
                        .filter(entry -> entry.topicId() == id && entry.kind() == TopicEntry.Kind.STATEMENT)
                        .doOnNext(entry -> require(entry.isShareable(), "withheld", ""))
                        .filterWhen(entry -> topics.awaitConsent(statement))
                        .flatMap(entry -> ask(Objects.requireNonNull(entry.residentId()), topic, entry)));
    }

    /**
     * A template does not show the words, and a held question may come long after its time. Somebody who cannot be written to now
     * is therefore only told to come, and is asked then.
     */
    private Mono<Void> ask(ResidentId author, Topic topic, TopicEntry statement) {
        return participants
                .find(topic.id(), author)
                .switchIfEmpty(ValidationException.error("author-gone"))
                .then(notifications.canSendNow(author, SHARE_REQUEST))
                .flatMap(now -> notifications.send(
                        List.of(author),
                        now ? shareRequest(topic, statement) : notices.notice("negotiation-share-waiting", topic)));
    }

    /** Returns the notice that asks for consent. Only the next message or a tap answers it, because a later yes may mean other words. */
    public Notice shareRequest(Topic topic, TopicEntry statement) {
        return notices.notice(SHARE_REQUEST, topic)
                .with("text", statement.content())
                .with("list", List.of())
                .asking(ChatQuestion.choice(SHARE_REQUEST, statement.id()).asFollowUp());
    }

    /**
     * Tells the parties that there is a new offer, except its author. The words are left out, because the message may be held until
     * after the offer was taken back.
     */
    public Mono<Void> announceOffer(long id, @Nullable ResidentId author) {
        return topics.find(id)
                .filter(Topic::closed)
                .flatMap(topic -> notifications.send(
                        participants
                                .of(id, PARTY)
                                .mapNotNull(Participant::residentId)
                                .filter(party -> !party.equals(author)),
                        notices.notice("negotiation-offer-shared", topic)));
    }

    /** Asks the parties to confirm terms. Confirmations of earlier terms are void. */
    @Transactional
    public Mono<Void> propose(long id, String terms) {
        return topics.lock(id, OPEN)
                .filter(topic -> !topic.decision().equals(terms))
                .flatMap(topic -> withdrawTerms(id)
                        .then(topics.addEntry(id, TopicEntry.Kind.TERMS, terms))
                        .then(topics.setDecision(id, OPEN, terms)))
                .flatMap(this::question)
                .flatMap(notice ->
                        notifications.send(participants.of(id, PARTY).mapNotNull(Participant::residentId), notice));
    }
    /** Returns the notice that asks for a confirmation; empty if no terms wait for one. */
    @Transactional
    public Mono<Notice> question(Topic topic) {
        return terms(topic).map(terms -> notices.notice(TERMS, topic).asking(ChatQuestion.choice(TERMS, terms)));
    }
    /** Records a party's answer to terms; empty if those terms no longer wait for one. */
    @Transactional
    public Mono<Topic> answer(long id, long party, long terms, boolean agrees) {
        return topics.lock(id, Topic.Status.values())
                .filterWhen(topic -> terms(topic).map(present -> present == terms))
                .flatMap(topic -> agrees
                        ? participants
                                .confirm(id, party, true)
                                .then(participants.of(id, PARTY).all(Participant::confirmed))
                                .flatMap(all -> all ? agree(topic) : Mono.just(topic))
                        : withdrawTerms(id)
                                .then(notices.toConvenor(topic, notices.notice("negotiation-attention", topic)))
                                .then(topics.setDecision(id, OPEN, "")));
    }

    private Mono<Topic> agree(Topic topic) {
        Notice agreed = notices.notice("negotiation-agreed", topic);
        return scheduler
                .schedule(FOLLOW_UP, topic.id(), clock.instant().plus(FOLLOW_UP_AFTER))
                .then(notices.announce(topic, agreed.asking(ChatQuestion.opinion(NEWS, topic.id(), topic.keywords()))))
                .then(notices.toConvenor(topic, agreed))
                .then(topics.setDecision(topic.id(), DECIDED, topic.decision()));
    }

    private Mono<Long> terms(Topic topic) {
        return topics.entries(topic.id(), TopicEntry.Kind.TERMS)
                .filter(entry -> topic.status() == OPEN && !topic.decision().isEmpty())
                .takeLast(1)
                .next()
                .map(TopicEntry::id);
    }

    private Mono<Void> withdrawTerms(long id) {
        return topics.entries(id, TopicEntry.Kind.TERMS)
                .concatMap(terms -> notifications.withdraw(TERMS, terms.id()))
                .then(participants.clearConfirmations(id));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                FOLLOW_UP,
                id -> topics.find(id)
                        .filter(topic -> topic.status() == DECIDED)
                        .flatMap(topic -> notifications.send(
                                participants.of(id, PARTY).mapNotNull(Participant::residentId),
                                notices.notice(FOLLOW_UP, topic).asking(ChatQuestion.choice(FOLLOW_UP, id)))));
    }
}
