package org.bandeng.conversation;

import java.time.Instant;
import org.bandeng.community.OpenId;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Resident;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.data.UnitOfWork;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What PostgreSQL knows of a resident before their message is stored.
 *
 * @param sender as the message leaves them; a newcomer has a reserved id
 * @param residentVersion changes with every update of the resident's row; null for a newcomer
 * @param messageId reserved for the message
 * @param media reserved for its picture, voice or video; null if it has none
 * @param duplicate whether the message is already stored
 * @param held whether outgoing messages wait for this contact
 * @param hasFallbackState whether PostgreSQL has a newer state of the conversation than Redis
 * @param hasRecentMedia whether a picture, voice or video has come within the last hour
 * @param activities changes whenever the open activities and outages do
 */
public record Arrival(
        Resident sender,
        @Nullable String residentVersion,
        long messageId,
        @Nullable Long media,
        InboundMessageWriter.Subjects subjects,
        PhoneContacts.Stored contact,
        boolean duplicate,
        boolean held,
        boolean hasFallbackState,
        boolean hasRecentMedia,
        String activities) {

    /** Selects the sender of a given {@link Key}. */
    public static final String SELECT = """
            select coalesce(sender.id, nextval('resident_id_seq')) as sender_id, given.open_id,
                   coalesce(nullif(given.account, ''), sender.account, '') as account,
                   given.follows or coalesce(sender.followed, false) as followed, sender.home_id,
                   coalesce(sender.home_room, '') as home_room, sender.with_staff_since, false as is_erased,
                   coalesce(sender.writes_english, false) as writes_english, coalesce(sender.moved_away, false) as moved_away,
                   coalesce(sender.name, '') as name, sender.phone, sender.xmin::text as resident_version,
                   nextval('message_id_seq') as message_id, case when given.has_media then nextval('media_id_seq') end as media,
                   exists (select 1 from message where dedup_key = given.key offset 0) as duplicate,
                   exists (select 1 from delivery where resident_id = sender.id and %s offset 0) as held,
                   exists (select 1 from conversation_fallback where resident_id = sender.id) as has_fallback_state,
                   given.has_media or exists (select 1 from message where resident_id = sender.id and media_id is not null
                                              and created_at > given.at - interval '1 hour' offset 0) as has_recent_media,
                   exists (select 1 from ticket where resident_id = sender.id offset 0)
                       or exists (select 1 from ticket_follower where resident_id = sender.id offset 0) as tickets,
                   exists (select 1 from staff where resident_id = sender.id) as staff,
                   (select max(question_until) from message where resident_id = sender.id and question_until is not null) as question_until,
                   (select md5(array(select id || ':' || xmin from activity where status = 'open' order by id)::text)) as activities
            from (select) one left join resident sender on sender.open_id = given.open_id""".formatted(Outbox.HELD);

    /** What the query needs of a message. */
    public record Key(OpenId openId, String account, String key, boolean follows, boolean hasMedia, Instant at) {

        public static Key of(InboundMessage message, Instant now) {
            return new Key(
                    message.openId(),
                    message.account(),
                    message.key(),
                    message.interaction() != MessagingWindow.NONE,
                    !InboundMessageWriter.mediaId(message.content()).isEmpty(),
                    now);
        }
    }

    /** Returns that of the caller's turn; empty unless that turn is collecting its changes. */
    public static Mono<Arrival> current() {
        return UnitOfWork.recall(Arrival.class);
    }
}
