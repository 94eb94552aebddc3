package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Notification;
import org.bandeng.notification.Outbox;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Notifies one resident, or all who live somewhere; nobody who is forgotten, or never had WeChat. */
@Component
public class Notifier {

    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final DatabaseClient database;

    Notifier(Outbox outbox, PublishedDialogs dialogs, DatabaseClient database) {
        this.outbox = outbox;
        this.dialogs = dialogs;
        this.database = database;
    }

    /** Sends the {@link #notification} to one resident. */
    public Mono<Void> tell(ResidentId resident, String notice, Map<String, String> facts, Map<String, String> choices) {
        return outbox.putAll(List.of(resident), notification(notice, facts, choices));
    }

    /** Begins a broadcast; {@link BroadcastJob} sends it once the caller's transaction is over. */
    public Mono<Void> broadcast(String subject, long id, String notice) {
        return database.sql("insert into broadcast (subject, subject_id, notice) values (:subject, :id, :notice)")
                .bind("subject", subject)
                .bind("id", id)
                .bind("notice", notice)
                .then();
    }

    /**
     * A notification in the words of {@code notices.yaml}.
     *
     * @param facts what fills the blanks of the notice, and of a template message in its place
     * @param choices what can be tapped below it: ids with their captions; none: nothing
     */
    public Notification notification(String notice, Map<String, String> facts, Map<String, String> choices) {
        return new Notification(notice, facts, dialogs.notices().say(notice, facts), choices);
    }
}
