package org.bandeng.activity;

import lombok.RequiredArgsConstructor;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.notification.NotificationService;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Takes a member's name out of what others were told about a duty list. It runs before the sign-ups and shifts are erased. */
@Repository
@Order(0)
@RequiredArgsConstructor
class DutyDataStore implements PersonalDataStore {

    private final Sql sql;
    private final NotificationService notifications;

    record Member(long activityId, String title, String name) {}

    /** A single character stays, and so does a name that is also part of another member's name. */
    @Override
    public Mono<Void> erase(long resident) {
        return sql.query(Member.class, """
                        with members as not materialized (select activity_id, resident_id, name from activity_sign_up
                            union select activity_id, resident_id, name from activity_shift)
                        select activity_id, title, name from members own join activity a on a.id = activity_id
                        where resident_id = $1 and kind = 'duty' and length(name) > 1 and not exists (select from members other
                            where other.activity_id = a.id and other.resident_id is distinct from $1 and strpos(other.name, own.name) > 0)""", resident)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(member -> notifications
                        .eraseName("duty-", member.activityId, member.name)
                        .then(notifications.eraseNameInReplies("“" + member.title + "”", member.name)))
                .then();
    }
}
