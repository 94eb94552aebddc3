package org.bandeng.deliberation.chat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Residents;
import org.bandeng.conversation.BroadcastSource;
import org.bandeng.conversation.Notifier;
import org.bandeng.conversation.PublishedDialogs;
import org.bandeng.deliberation.Ballot;
import org.bandeng.deliberation.Ballots;
import org.bandeng.deliberation.TopicAction;
import org.bandeng.deliberation.TopicEvent;
import org.bandeng.deliberation.TopicFormatter;
import org.bandeng.deliberation.TopicLinks;
import org.bandeng.deliberation.TopicListener;
import org.bandeng.deliberation.Topics;
import org.bandeng.dialog.Rating;
import org.bandeng.notification.Notification;
import org.bandeng.notification.Outbox;
import org.bandeng.ticket.Actor;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Tells those whom a topic concerns what becomes of it: at once who raised it, supports it or reported one of its tickets, and, of
 * what matters to all, then everybody who lives where it is about ({@link Notifier#broadcast}).
 */
@Component
class TopicNotifications implements TopicListener, BroadcastSource {

    private static final String SUBJECT = "event";

    private final Topics topics;
    private final Ballots ballots;
    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final TopicFormatter words;
    private final TopicLinks links;
    private final Notifier notifier;
    private final DatabaseClient database;

    TopicNotifications(
            Topics topics,
            Ballots ballots,
            Outbox outbox,
            PublishedDialogs dialogs,
            TopicFormatter words,
            TopicLinks links,
            Notifier notifier,
            DatabaseClient database) {
        this.topics = topics;
        this.ballots = ballots;
        this.outbox = outbox;
        this.dialogs = dialogs;
        this.words = words;
        this.links = links;
        this.notifier = notifier;
        this.database = database;
    }

    @Override
    public Mono<Void> onEvent(TopicEvent event) {
        String notice = notice(event);
        if (notice.isEmpty()) {
            return Mono.empty();
        }
        Mono<Void> concerned = topics.concerned(event.topic().id())
                .collectList()
                .flatMap(residents -> notTold(event, residents))
                .flatMap(residents -> outbox.putAll(residents, notification(event, notice, null)));
        // Only who lives there votes, so the broadcast alone asks for it.
        return (asksForVotes(event) ? Mono.<Void>empty() : concerned)
                .then(Mono.defer(
                        () -> isForAll(event) ? notifier.broadcast(SUBJECT, event.id(), notice) : Mono.empty()));
    }

    @Override
    public String subject() {
        return SUBJECT;
    }

    @Override
    public Mono<Broadcast> load(long id, String notice) {
        return topics.event(id)
                .flatMap(event -> asksForVotes(event)
                        ? ballots.of(event.topic().id())
                                .filter(ballot -> ballot.closedAt() == null)
                                .map(ballot -> broadcast(event, notice, ballot))
                        : Mono.just(broadcast(event, notice, null)));
    }

    private Broadcast broadcast(TopicEvent event, String notice, @Nullable Ballot ballot) {
        return new Broadcast(
                event.topic().place(),
                notification(event, notice, ballot),
                residents -> recipients(event, ballot, residents));
    }

    /** Those who have not been told; a reminder passes over those who have voted, too. */
    private Mono<List<ResidentId>> recipients(TopicEvent event, @Nullable Ballot ballot, List<ResidentId> residents) {
        Mono<List<ResidentId>> some = ballot != null && event.action() == TopicAction.REMIND
                ? ballots.notVoted(ballot, residents)
                : Mono.just(residents);
        return some.flatMap(each -> notTold(event, each));
    }

    /** Which news it is; empty: none that would matter to them. */
    private static String notice(TopicEvent event) {
        return switch (event.action()) {
            case RAISE -> event.actor().kind() == Actor.Kind.SYSTEM ? "topic-proposed" : "";
            case SUBMIT -> event.topic().supports() > 0 ? "topic-submitted" : "";
            case REFUSE -> "topic-refused";
            case SCHEDULE -> "topic-scheduled";
            case BALLOT -> "topic-ballot";
            case REMIND -> "topic-ballot-reminder";
            case FAIL -> "topic-not-passed";
            case DECIDE, PASS -> "topic-decided";
            case WITHDRAW -> event.actor().kind() == Actor.Kind.STAFF ? "topic-withdrawn" : "";
            case LEAVE -> "topic-not-decided";
            case PROGRESS -> "topic-progress";
            case MEASURE -> "topic-measure";
            case REPORT -> "topic-reported";
            default -> "";
        };
    }

    private static boolean isForAll(TopicEvent event) {
        return switch (event.action()) {
            case SCHEDULE, BALLOT, REMIND, FAIL, PASS, DECIDE, REPORT -> true;
            default -> false;
        };
    }

    private static boolean asksForVotes(TopicEvent event) {
        return event.action() == TopicAction.BALLOT || event.action() == TopicAction.REMIND;
    }

    /** Those who can be told and have not been; from now on they have. */
    private Mono<List<ResidentId>> notTold(TopicEvent event, List<ResidentId> residents) {
        return database.sql("""
                        insert into topic_told (event_id, resident_id)
                        select :event, id from resident where id = any(:residents) and %s
                        on conflict do nothing returning resident_id""".formatted(Residents.IN_WECHAT))
                .bind("event", event.id())
                .bind("residents", residents.stream().map(ResidentId::value).toArray(Long[]::new))
                .mapValue(Long.class)
                .all()
                .map(ResidentId::new)
                .collectList();
    }

    private Notification notification(TopicEvent event, String notice, @Nullable Ballot ballot) {
        Map<String, String> facts = words.facts(event.topic());
        if (ballot != null) {
            facts.putAll(words.facts(event.topic(), ballot));
        }
        facts.put("note", event.note());
        return new Notification(notice, facts, said(event, notice, facts), choices(event, ballot));
    }

    /** What all are told of has a page that all can read. */
    private String said(TopicEvent event, String notice, Map<String, String> facts) {
        String said = dialogs.notices().say(notice, facts);
        return links.pageOf(event.topic())
                .filter(page -> isForAll(event))
                .map(page -> said + "\n" + dialogs.notices().say("page", Map.of("page", page)))
                .orElse(said);
    }

    /** What can be tapped: a mark, or the one option that somebody is for. */
    private static Map<String, String> choices(TopicEvent event, @Nullable Ballot ballot) {
        Map<String, String> choices = new LinkedHashMap<>();
        if (ballot != null && ballot.kind() == Ballot.Kind.SINGLE) {
            for (int option = 1; option <= ballot.options().size(); option++) {
                choices.put(
                        "topic:vote:%d:%d".formatted(event.topic().number(), option),
                        ballot.options().get(option - 1).content());
            }
        }
        if (event.action() != TopicAction.REPORT) {
            return choices;
        }
        for (int score = 5; score >= 1; score--) {
            choices.put("topic:rate:%d:%d".formatted(event.topic().number(), score), Rating.CAPTIONS.get(score));
        }
        return choices;
    }
}
