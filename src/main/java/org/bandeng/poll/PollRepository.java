package org.bandeng.poll;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ParticipationSource;
import org.bandeng.community.ResidentId;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores polls, who has answered, and the ballots. Closing a secret poll removes the link from voter to ballot. */
@Repository
@RequiredArgsConstructor
public class PollRepository implements PersonalDataStore, ParticipationSource {

    private final Sql sql;
    private final Clock clock;

    /**
     * A home or a person that has answered.
     *
     * @param ballotId null: the vote can no longer be changed
     */
    record Voter(
            String household,
            @Nullable ResidentId residentId,
            @Nullable UUID ballotId,
            List<Integer> options) {}

    public Mono<Poll> find(long id) {
        return sql.queryFirst(Poll.class, "select * from poll where id = $1", id);
    }
    /** Returns the polls of a topic, latest first. */
    public Flux<Poll> ofTopic(long topic) {
        return sql.query(Poll.class, "select * from poll where topic_id = $1 order by id desc", topic);
    }
    /** A topic has at most one open poll. */
    public Mono<Poll> openOf(long topic) {
        return ofTopic(topic).filter(poll -> !poll.closed()).next();
    }
    /** The order of the ballots does not tell who voted first. */
    public Mono<Tally> tally(Poll poll) {
        return sql.query(
                        Tally.Ballot.class,
                        "select * from poll_ballot where poll_id = $1 order by origin, options, id",
                        poll.id())
                .collectList()
                .map(ballots -> new Tally(poll, ballots));
    }
    /** Returns the residents who were drawn for a sample. */
    public Flux<ResidentId> sample(Poll poll) {
        return sql.query(ResidentId.class, "select resident_id from poll_sample where poll_id = $1", poll.id());
    }
    /** Closes a poll; empty if it was closed before. */
    public Mono<Poll> close(long id) {
        return sql.queryFirst(Poll.class, "update poll set closed = true where id = $1 and not closed returning *", id)
                .delayUntil(poll -> sql.execute(
                        "update poll_voter set ballot_id = null where poll_id = $1 and not $2", id, poll.named()));
    }

    /** Corrects how many may answer a topic's open poll. Returns false if there is none, or if more have answered. */
    public Mono<Boolean> correctElectorate(long topic, int electorate) {
        return sql.update("""
                update poll p set electorate = $2 where topic_id = $1 and not closed
                    and $2 >= greatest(1, (select count(*) from poll_ballot where poll_id = p.id))""", topic, electorate).map(rows -> rows > 0);
    }

    Mono<Poll> lock(long id) {
        return sql.queryFirst(Poll.class, "select * from poll where id = $1 for no key update", id);
    }

    Mono<Poll> insert(long topic, Poll poll) {
        return sql.queryFirst(Poll.class, """
                insert into poll (topic_id, place_id, further_place_ids, question, options, multiple, audience, named, electorate,
                    quorum, majority, closes_at)
                values (:topic_id, :place_id, :further_place_ids::bigint[], :question, :options, :multiple, :audience, :named,
                    :electorate, :quorum, :majority, :closes_at)
                on conflict do nothing returning *""", SqlParameters.of(poll).with("topic_id", topic));
    }

    /** Draws the poll's sample at random, among the candidates who were not asked too often in the last 30 days. */
    Flux<ResidentId> draw(Poll poll, List<ResidentId> candidates, int samplesAMonth) {
        return sql.query(
                ResidentId.class, """
                insert into poll_sample select $1, r.id, $2 from unnest($3::bigint[]) r(id)
                where (select count(*) from poll_sample s where s.resident_id = r.id and s.at > $2 - interval '30 days') < $4
                order by random() limit $5 returning resident_id""", poll.id(), clock.instant(), candidates, samplesAMonth, poll.electorate());
    }
    /** Finds the resident's own answer, else that of the home. */
    Mono<Voter> voter(Poll poll, String household, @Nullable ResidentId resident) {
        return sql.queryFirst(Voter.class, """
                select v.*, coalesce(b.options, '{}') as options from poll_voter v left join poll_ballot b on b.id = v.ballot_id
                where v.poll_id = $1 and (household = $2 or resident_id = $3) and household not like 'replaced:%'
                order by resident_id is distinct from $3""", poll.id(), household, resident);
    }

    /** Returns when each resident first answered a topic's open secret poll. */
    public Mono<Map<ResidentId, Instant>> secretVotersOf(long topic) {
        return sql.query(FirstVote.class, """
                        select v.resident_id, v.at from poll_voter v join poll p on p.id = v.poll_id
                        where p.topic_id = $1 and not p.closed and not p.named and v.resident_id is not null""", topic).collectMap(FirstVote::residentId, FirstVote::at);
    }

    private record FirstVote(ResidentId residentId, Instant at) {}

    public Mono<Boolean> hasVoted(Poll poll, ResidentId resident) {
        return voter(poll, "", resident).hasElement();
    }

    Mono<Long> countBallots(Poll poll) {
        return sql.queryFirst(Long.class, "select count(*) from poll_ballot where poll_id = $1", poll.id());
    }

    Mono<Void> addVote(Poll poll, String household, @Nullable ResidentId resident, Tally.Ballot ballot) {
        return addBallot(poll, ballot)
                .flatMap(id -> sql.execute("""
                        insert into poll_voter values ($1, $2, $3, $4, $5)
                        on conflict (resident_id, poll_id) do update set household = $2, ballot_id = $4""", poll.id(), household, resident, id, clock.instant()));
    }

    Mono<UUID> addBallot(Poll poll, Tally.Ballot ballot) {
        return sql.queryFirst(
                UUID.class,
                "insert into poll_ballot (poll_id, options, source, origin) values ($1, $2::int[], $3, $4) returning id",
                poll.id(),
                ballot.options(),
                ballot.source(),
                ballot.origin());
    }

    Mono<Void> changeVote(Voter voter, List<Integer> options) {
        return sql.execute("update poll_ballot set options = $2::int[] where id = $1", voter.ballotId, options);
    }

    /** Frees the home for another ballot. The voter stays on record, or their opinions would appear at once and show their vote. */
    Mono<Void> deleteVote(Voter voter) {
        return sql.execute("""
                        update poll_voter set household = 'replaced:' || ballot_id, ballot_id = null
                        where ballot_id = $1 and resident_id is not null""", voter.ballotId)
                .then(sql.execute("delete from poll_ballot where id = $1", voter.ballotId));
    }

    Mono<Void> deleteHands(Poll poll) {
        return sql.execute("delete from poll_ballot where poll_id = $1 and source = 'hand'", poll.id());
    }

    @Override
    public Flux<Participation> participationOf(ResidentId resident) {
        return sql.query(Participation.class, """
                select 'voted' as action, question as title, '/r/topics/' || topic_id as path, at
                from poll_voter join poll on id = poll_id where resident_id = $1""", resident);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return sql.execute("""
                with drawn as (delete from poll_sample where resident_id = $1),
                    named as (update poll_ballot b set origin = '' from poll_voter v where v.resident_id = $1 and b.id = v.ballot_id and v.household like 'r:%')
                update poll_voter set resident_id = null, household = case when household like 'r:%' then gen_random_uuid()::text else household end
                where resident_id = $1""", resident);
    }
}
