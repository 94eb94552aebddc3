package org.bandeng.notification;

import lombok.RequiredArgsConstructor;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Erases delivery records. It runs first, because its rows refer to messages. */
@Repository
@Order(0)
@RequiredArgsConstructor
class NotificationDataStore implements PersonalDataStore {

    /** Takes the fact {@code name} out of a message. A surname alone stays in the text, because 周 is also part of 周三. */
    static final String WITHOUT_NAME = """
            content = case when length(facts ->> 'name') > 1 then replace(content, facts ->> 'name', '××') else content end,
            facts = facts - 'named' - 'card' || '{"name": "××"}'""";

    private final Sql sql;

    @Override
    public Mono<Void> erase(long resident) {
        return sql.executeEach(
                resident,
                // A push that quotes the resident's words names them as its sender.
                """
                        with erased as (update message set content = '', facts = '{}'
                            where notice <> '' and facts ->> 'sender' = $1::bigint::text returning id)
                        delete from delivery where status in ('pending', 'held') and message_id in (select id from erased)""",
                // A push that only names the resident is still delivered, because its recipient may have to act.
                "update message set " + WITHOUT_NAME + " where notice <> '' and facts ->> 'named' = $1::bigint::text",
                "delete from home_visit_task where resident_id = $1",
                "delete from delivery_attempt where message_id in (select id from message where resident_id = $1)",
                "delete from delivery where resident_id = $1",
                "delete from service_window where resident_id = $1",
                "delete from opt_out where resident_id = $1",
                "delete from template_consent where resident_id = $1");
    }

    @Override
    public Mono<Void> eraseMessages(Long[] ids) {
        return sql.executeEach(
                ids,
                "delete from delivery_attempt where message_id = any($1)",
                "delete from delivery where message_id = any($1)",
                "delete from home_visit_task where message_id = any($1)");
    }
}
