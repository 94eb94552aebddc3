package org.bandeng.topic;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ConfidentialMatters;
import org.bandeng.community.ParticipationSource;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores who takes part in topics. */
@Repository
@RequiredArgsConstructor
public class ParticipantRepository implements PersonalDataStore, ParticipationSource, ConfidentialMatters {

    private final Sql sql;
    private final StaffRepository staff;
    private final Clock clock;

    public Flux<Participant> of(long topic) {
        return sql.query(Participant.class, "select * from topic_participant where topic_id = $1 order by id", topic);
    }

    public Flux<Participant> of(long topic, Participant.Role role) {
        return of(topic).filter(each -> each.role() == role);
    }
    /** Finds how a resident takes part; a party's role comes before others. */
    public Mono<Participant> find(long topic, ResidentId resident) {
        return sql.queryFirst(
                        Participant.class,
                        "select * from topic_participant where topic_id = $1 and resident_id = $2 order by role <> 'party', id",
                        topic,
                        resident)
                .switchIfEmpty(asColleague(resident)
                        .filter(each -> each.topicId() == topic)
                        .next());
    }

    /** A colleague without a login takes part through their WeChat. The link is not copied, so that access ends when they leave. */
    Flux<Participant> asColleague(ResidentId weChat) {
        return staff.findByResident(weChat)
                .filter(member -> member.username().isEmpty())
                .flatMapMany(member -> sql.query(
                        Participant.class, "select * from topic_participant where staff_id = $1", member.id()));
    }

    /** Returns the colleagues of a closed topic who cannot open its page. */
    Flux<StaffMember> colleaguesWithoutLogin(long topic) {
        return of(topic)
                .mapNotNull(Participant::staffId)
                .collectList()
                .flatMapMany(ids ->
                        staff.findActive().filter(member -> member.username().isEmpty() && ids.contains(member.id())));
    }

    /** Returns whether a resident takes part in a closed topic that has not ended. */
    public Mono<Boolean> isInClosedTopic(ResidentId resident) {
        return inClosedTopic(resident, Topic.Status.OPEN, Topic.Status.DECIDED);
    }

    /** Returns whether a resident takes or took part in a closed topic. */
    public Mono<Boolean> hasBeenInClosedTopic(ResidentId resident) {
        return inClosedTopic(resident, Topic.Status.values());
    }

    private Mono<Boolean> inClosedTopic(ResidentId resident, Topic.Status... statuses) {
        return asColleague(resident)
                .map(Participant::id)
                .collectList()
                .flatMap(asColleague -> sql.queryFirst(Boolean.class, """
                select exists (select 1 from topic_participant p join topic t on t.id = p.topic_id
                    where (p.resident_id = $1 or p.id = any($2::bigint[])) and t.closed and t.status = any($3))""", resident, asColleague, List.of(statuses)));
    }

    @Override
    public Flux<StaffId> knownToOthersThan(StaffId colleague) {
        return sql.query(StaffId.class, """
                select distinct p.staff_id from topic_participant p join topic t on t.id = p.topic_id
                where t.closed and p.staff_id is not null and t.convenor_id is distinct from $1
                    and not exists (select from topic_participant own where own.topic_id = t.id and own.staff_id = $1)""", colleague);
    }

    /** Adds a resident, or a guest by name, unless they have that role already. */
    public Mono<Void> add(long topic, Participant.Role role, @Nullable ResidentId resident, String name) {
        return sql.execute("""
                insert into topic_participant (topic_id, role, resident_id, name, at) select $1, $2, $3, $4, $5
                where $3::bigint is not null or not exists (select 1 from topic_participant where topic_id = $1 and role = $2 and name = $4)
                on conflict do nothing""", topic, role, resident, name, clock.instant());
    }

    public Mono<Void> addColleague(long topic, StaffMember colleague) {
        return sql.execute(
                "insert into topic_participant (topic_id, role, staff_id, name, at) values ($1, 'colleague', $2, $3, $4) on conflict do nothing",
                topic,
                colleague.id(),
                colleague.name(),
                clock.instant());
    }
    /** Stores a mark in place of the resident's earlier one. */
    public Mono<Void> rate(long topic, ResidentId resident, int score) {
        return sql.execute("""
                insert into topic_participant (topic_id, role, resident_id, score, at) values ($1, 'rater', $2, $3, $4)
                on conflict (resident_id, topic_id, role) do update set score = excluded.score""", topic, resident, score, clock.instant());
    }
    /** Takes back a resident's promise to come to the meeting. */
    public Mono<Void> excuse(long topic, ResidentId resident) {
        return sql.execute(
                "delete from topic_participant where topic_id = $1 and resident_id = $2 and role = 'expected'",
                topic,
                resident);
    }

    /** Takes back all promises to come to the meeting, and returns who had given them. */
    Flux<ResidentId> excuseAll(long topic) {
        return sql.query(ResidentId.class, """
                with gone as (delete from topic_participant where topic_id = $1 and role = 'expected' returning resident_id)
                select resident_id from gone where resident_id is not null""", topic);
    }

    /** Removes somebody. Parties stay; they can get a new code. */
    public Mono<Void> remove(long topic, long id) {
        return sql.execute(
                "delete from topic_participant where topic_id = $1 and id = $2 and role in ('attendee', 'adviser', 'colleague')",
                topic,
                id);
    }

    Mono<Void> invite(long topic, Participant.Role role, String name, String code) {
        return sql.execute(
                "insert into topic_participant (topic_id, role, name, code, at) values ($1, $2, $3, $4, $5)",
                topic,
                role,
                name,
                code,
                clock.instant());
    }

    public Mono<Void> rename(long id, String name) {
        return sql.execute("update topic_participant set name = $2 where id = $1", id, name);
    }

    Mono<Void> renewCode(long topic, long id, String code) {
        return sql.execute(
                "update topic_participant set resident_id = null, confirmed = false, code = $3 where topic_id = $1 and id = $2 and role = 'party'",
                topic,
                id,
                code);
    }

    Mono<Participant> lockInvitation(String code) {
        return sql.queryFirst(Participant.class, "select * from topic_participant where code = $1 for update", code);
    }

    Mono<Void> bind(long id, ResidentId resident) {
        return sql.execute("update topic_participant set resident_id = $2, code = null where id = $1", id, resident);
    }

    public Mono<Void> confirm(long topic, long id, boolean yes) {
        return sql.execute(
                "update topic_participant set confirmed = $3 where topic_id = $1 and id = $2", topic, id, yes);
    }

    Mono<Void> clearConfirmations(long topic) {
        return sql.execute("update topic_participant set confirmed = false where topic_id = $1", topic);
    }

    @Override
    public Flux<Participation> participationOf(ResidentId resident) {
        return sql.query(Participation.class, """
                select case when closed then 'negotiated' else action end as action, title, '/r/topics/' || id as path, at from topic join (
                    select topic_id, role as action, at from topic_participant where resident_id = $1 and role in ('proposer', 'attendee', 'rater', 'party', 'member')
                    union select topic_id, 'commented', at from topic_entry where resident_id = $1 and kind in ('for', 'against', 'comment')) own on id = topic_id""", resident);
    }
    /** A party keeps its place, so that the others cannot agree without it. */
    @Override
    public Mono<Void> erase(long resident) {
        return sql.execute("""
                with proposals as (update topic set description = '', title = '…' where status in ('proposed', 'declined')
                    and id in (select topic_id from topic_participant where resident_id = $1 and role = 'proposer')),
                entries as (delete from topic_entry where resident_id = $1
                    or (topic_id, author) in (select topic_id, name from topic_participant where resident_id = $1 and role = 'party'))
                update topic_participant set resident_id = null, name = '' where resident_id = $1""", resident);
    }

    @Override
    public Mono<Void> expire(Instant before) {
        return sql.execute(
                "update topic_participant set name = '' where role in ('expected', 'attendee') and name <> '' and at < $1",
                before);
    }
}
