package org.bandeng.topic;

import lombok.RequiredArgsConstructor;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.notification.NotificationService;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Erases the replies that have shown a resident's offers to the other party. It runs before the offers themselves are erased. */
@Repository
@Order(0)
@RequiredArgsConstructor
class OfferDataStore implements PersonalDataStore {

    private final Sql sql;
    private final TopicRepository topics;
    private final NotificationService notifications;

    private record Party(long topicId, String name) {}

    @Override
    public Mono<Void> erase(long resident) {
        return sql.query(
                        Party.class,
                        "select topic_id, name from topic_participant where resident_id = $1 and role = 'party'",
                        resident)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(party -> topics.entries(party.topicId, TopicEntry.Kind.OFFER)
                        .filter(offer -> offer.author().equals(party.name)))
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(offer -> notifications.eraseReplies(notifications.text(TopicNotifications.lineOf(offer))))
                .then();
    }
}
