package org.bandeng.poll;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes answers from the chat, from paper and from a show of hands. Each home counts once, and never more than the electorate. */
@Service
@Transactional
@RequiredArgsConstructor
public class PollService {

    private static final int MOST_OPTIONS = 9;
    private static final int MOST_HANDS = 1000;

    private final PollRepository polls;
    private final PlaceRepository places;
    private final ResidentRepository residents;
    private final FlatRepository flats;
    private final PollProperties properties;
    private final Clock clock;

    /** What became of a vote. */
    public enum Outcome {
        COUNTED,
        CLOSED,
        ADDRESS_NEEDED,
        /** The office's list of flats does not have the resident's room, and the poll is binding. */
        NO_SUCH_FLAT,
        NOT_ASKED,
        /** Somebody else has voted for this home. That vote stays: anybody can type a neighbour's address. */
        HOME_HAS_VOTED,
        /** There are as many ballots as the electorate has. */
        FULL
    }
    /** @param options those that the ballot now approves */
    public record Vote(Outcome outcome, List<Integer> options) {
        static Mono<Vote> refused(Outcome why) {
            return Mono.just(new Vote(why, List.of()));
        }
    }
    /** Opens a poll for a topic; fails with a {@link ValidationException} if it breaks a rule. */
    public Mono<Poll> open(long topic, Poll draft) {
        boolean sample = draft.audience() == Poll.Audience.SAMPLE;
        require(draft.options().size() >= 2 && draft.options().size() <= MOST_OPTIONS, "options", "options");
        require(draft.closesAt().isAfter(clock.instant()), "past", "until");
        require(draft.electorate() > 0 || !draft.binding() && !sample, "electorate", "electorate");
        require(draft.quorum() <= 100 && draft.majority() <= 100 && !(sample && draft.binding()), "quorum", "quorum");
        return polls.insert(topic, draft)
                .switchIfEmpty(ValidationException.error("poll-open"))
                .delayUntil(poll -> sample
                        ? residents
                                .followersWithin(poll.area())
                                .collectList()
                                .flatMapMany(candidates -> polls.draw(poll, candidates, properties.samplesAMonth()))
                                .switchIfEmpty(ValidationException.error("nobody-to-ask"))
                        : Mono.empty());
    }
    /** Takes a resident's vote, or changes their earlier one. Negative numbers reject options of a multiple choice. */
    public Mono<Vote> vote(long id, Resident resident, List<Integer> options) {
        return places.directory()
                .flatMap(directory -> polls.lock(id)
                        .flatMap(poll -> refusal(poll, resident, directory)
                                .flatMap(Vote::refused)
                                .switchIfEmpty(Mono.defer(() -> count(poll, resident, options, directory)))));
    }
    /** Returns whether a resident can vote, if need be after giving their address. */
    public Mono<Boolean> asks(Poll poll, Resident resident, PlaceDirectory directory) {
        return refusal(poll, resident, directory)
                .map(why -> why == Outcome.ADDRESS_NEEDED)
                .defaultIfEmpty(true);
    }

    /** Says why a resident cannot vote; empty if they can. */
    public Mono<Outcome> refusal(Poll poll, Resident resident, PlaceDirectory directory) {
        if (!poll.isOpen(clock.instant())) {
            return Mono.just(Outcome.CLOSED);
        }
        if (poll.audience() == Poll.Audience.SAMPLE) {
            return polls.sample(poll)
                    .hasElement(resident.id())
                    .filter(drawn -> !drawn || resident.movedAway())
                    .map(no -> Outcome.NOT_ASKED);
        }
        if (poll.audience() == Poll.Audience.MEETING) {
            return Mono.just(Outcome.NOT_ASKED);
        }
        boolean known = poll.audience() == Poll.Audience.HOMES
                ? Household.isKnown(resident, directory)
                : (poll.area().isEverywhere() && !resident.movedAway()) || resident.home() != null;
        if (!known) {
            return Mono.just(Outcome.ADDRESS_NEEDED);
        }
        return poll.area().contains(resident.home(), directory) ? Mono.empty() : Mono.just(Outcome.NOT_ASKED);
    }

    private Mono<Vote> count(Poll poll, Resident resident, List<Integer> options, PlaceDirectory directory) {
        String household = poll.audience() == Poll.Audience.HOMES
                ? Household.of(Objects.requireNonNull(resident.home()), resident.homeRoom())
                        .key()
                : "r:" + resident.id().value();
        Tally.Ballot ballot = new Tally.Ballot(
                poll.apply(options, List.of()),
                Tally.Source.CHAT,
                origin(poll, resident.home(), resident.homeRoom(), directory));
        return polls.voter(poll, household, resident.id())
                .flatMap(earlier -> {
                    List<Integer> changed = poll.apply(options, earlier.options());
                    return resident.id().equals(earlier.residentId()) && earlier.ballotId() != null
                            ? polls.changeVote(earlier, changed).thenReturn(new Vote(Outcome.COUNTED, changed))
                            : deleteIfMovedAway(earlier)
                                    .flatMap(deleted -> deleted
                                            ? polls.addVote(poll, household, resident.id(), ballot)
                                                    .thenReturn(new Vote(Outcome.COUNTED, ballot.options()))
                                            : Vote.refused(Outcome.HOME_HAS_VOTED));
                })
                .switchIfEmpty(isNoFlat(poll, resident.home(), resident.homeRoom())
                        .filter(missing -> missing)
                        .flatMap(missing -> Vote.refused(Outcome.NO_SUCH_FLAT)))
                .switchIfEmpty(hasRoom(poll)
                        .flatMap(room -> room
                                ? polls.addVote(poll, household, resident.id(), ballot)
                                        .thenReturn(new Vote(Outcome.COUNTED, ballot.options()))
                                : Vote.refused(Outcome.FULL)));
    }
    /** The ballot of somebody who has moved away counts only until their former home votes again. */
    private Mono<Boolean> deleteIfMovedAway(PollRepository.Voter earlier) {
        return Mono.justOrEmpty(earlier.residentId())
                .flatMap(residents::find)
                .filter(voter -> voter.movedAway() && earlier.ballotId() != null)
                .delayUntil(voter -> polls.deleteVote(earlier))
                .hasElement();
    }

    /**
     * Records a home's paper ballot.
     *
     * @param replace whether staff have checked that it replaces the home's earlier vote
     */
    public Mono<Void> paper(long id, @Nullable Place door, String room, List<Integer> options, boolean replace) {
        return places.directory()
                .flatMap(directory -> lockOpen(id).flatMap(poll -> {
                    if (door == null
                            || !FlatAddress.isDoor(door, directory)
                            || !poll.area().contains(door.id(), directory)) {
                        throw new ValidationException("door", "place");
                    }
                    String household = poll.audience() == Poll.Audience.HOMES
                            ? Household.of(door.id(), room).key()
                            : UUID.randomUUID().toString();
                    Tally.Ballot ballot = new Tally.Ballot(
                            poll.apply(options, List.of()),
                            Tally.Source.PAPER,
                            origin(poll, door.id(), room, directory));
                    return polls.voter(poll, household, null)
                            .doOnNext(earlier ->
                                    require(replace && earlier.ballotId() != null, "home-has-voted", "replace"))
                            .delayUntil(polls::deleteVote)
                            .hasElement()
                            .filter(replaced -> !replaced)
                            .flatMap(first -> isNoFlat(poll, door.id(), room))
                            .doOnNext(missing -> require(!missing, "no-such-flat", "room"))
                            .then(hasRoom(poll))
                            .doOnNext(fits -> require(fits, "too-many-votes", ""))
                            .then(polls.addVote(poll, household, null, ballot));
                }));
    }
    /**
     * Records a show of hands in place of an earlier one. Fails before it changes anything if there are too many.
     *
     * @param hands for each option
     * @param voters how many took part, with abstentions; 0: as few as the hands allow
     */
    public Mono<Void> hands(long id, List<Integer> hands, int voters) {
        require(voters <= MOST_HANDS && Collections.max(hands) <= MOST_HANDS, "too-many-votes", "");
        return lockOpen(id).flatMap(polls::tally).flatMap(tally -> {
            Poll poll = tally.poll();
            List<List<Integer>> ballots = ballots(poll, hands, voters);
            long others = tally.ballots().stream()
                    .filter(ballot -> ballot.source() != Tally.Source.HAND)
                    .count();
            require(
                    (voters == 0 || voters == ballots.size())
                            && (poll.electorate() == 0 || others + ballots.size() <= poll.electorate()),
                    "too-many-votes",
                    "");
            return polls.deleteHands(poll)
                    .thenMany(Flux.fromIterable(ballots))
                    .concatMap(options -> polls.addBallot(poll, new Tally.Ballot(options, Tally.Source.HAND, "")))
                    .then();
        });
    }

    private static List<List<Integer>> ballots(Poll poll, List<Integer> hands, int voters) {
        List<List<Integer>> ballots = new ArrayList<>();
        for (int option = 1; option <= hands.size(); option++) {
            int first = poll.multiple() ? 0 : ballots.size();
            for (int i = first; i < first + hands.get(option - 1); i++) {
                if (i == ballots.size()) {
                    ballots.add(new ArrayList<>());
                }
                ballots.get(i).add(option);
            }
        }
        ballots.addAll(Collections.nCopies(Math.max(0, voters - ballots.size()), List.of()));
        return ballots;
    }

    private Mono<Poll> lockOpen(long id) {
        return polls.lock(id).filter(poll -> !poll.closed()).switchIfEmpty(ValidationException.error("changed"));
    }

    /** Only new votes are checked. One that was cast before the office listed its flats stays, and can be changed. */
    private Mono<Boolean> isNoFlat(Poll poll, @Nullable PlaceId door, String room) {
        return poll.binding() && door != null && !room.isBlank()
                ? flats.isKnownNotToExist(new FlatAddress(door, room))
                : Mono.just(false);
    }

    private Mono<Boolean> hasRoom(Poll poll) {
        return polls.countBallots(poll).map(count -> poll.electorate() == 0 || count < poll.electorate());
    }

    private static String origin(Poll poll, @Nullable PlaceId home, String room, PlaceDirectory directory) {
        if (poll.named()) {
            return directory.nameOf(home) + room;
        }
        return poll.binding() || poll.audience() == Poll.Audience.SAMPLE
                ? ""
                : directory.nameOf(directory.buildingOf(home));
    }
}
