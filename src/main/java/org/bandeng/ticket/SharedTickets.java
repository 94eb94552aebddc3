package org.bandeng.ticket;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.conversation.history.WrittenTexts;
import org.bandeng.ticket.TicketStore.Follower;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps each resident's report when several share a ticket. A ticket always stays its reporter's, with their words, door and number.
 * Before the reporter ends it or makes it about something else, the followers' reports go on without it.
 */
@Service
@RequiredArgsConstructor
public class SharedTickets {

    private final TicketService service;
    private final TicketRepository tickets;
    private final TicketStore store;
    private final MergedTickets merges;
    private final PriorityService priorities;
    private final TriageService triages;
    private final Reassignments reassignments;
    private final PlaceRepository places;
    private final Attachments attachments;
    private final WrittenTexts written;

    /**
     * Withdraws a follower's own report. The ticket goes on, and its assignee reads the words.
     *
     * @return the ticket; empty if it has ended
     */
    @Transactional
    public Mono<Ticket> unfollow(TicketNumber number, ResidentId follower, String words) {
        TicketCommand add =
                TicketCommand.of(TicketAction.ADD, Actor.NEIGHBOUR, words).because(ChangeReason.UNFOLLOWED);
        return service.lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen())
                .delayUntil(ticket -> store.unfollow(ticket.id(), follower))
                .flatMap(ticket -> service.apply(ticket, add));
    }

    /** Returns the ticket that a command may withdraw. Fails if a resident withdraws an alarm that only staff can lower. */
    Mono<Ticket> prepareWithdrawal(Ticket ticket, TicketCommand command) {
        return command.actor().kind() != Actor.Kind.RESIDENT
                ? Mono.just(ticket)
                : triages.allowsLowering(ticket, command.note())
                        .flatMap(allowed -> allowed
                                ? releaseFollowers(ticket)
                                : Mono.error(
                                        new IllegalTicketActionException(ticket, command.action(), command.actor())));
    }

    /**
     * Gives merged tickets back to their reporters, and opens one ticket for the other followers. Call it with the ticket locked.
     *
     * @return the ticket, which is now its reporter's alone
     */
    Mono<Ticket> releaseFollowers(Ticket shared) {
        return tickets.followersOf(shared.id())
                .collectList()
                .filter(followers -> !followers.isEmpty())
                .flatMap(followers -> ticketsOf(followers, shared)
                        .collectList()
                        .flatMapIterable(own -> own)
                        .concatMap(own -> merges.unmerge(own.number(), Actor.SYSTEM))
                        .concatMap(own -> raiseTo(shared, own))
                        .then(Mono.defer(() -> store.removeAllFollowers(shared.id())
                                .collectList()
                                .flatMap(joined -> withAdditions(joined, shared))))
                        .filter(joined -> !joined.isEmpty())
                        .flatMap(joined -> openFor(joined, shared))
                        .then(Mono.defer(() -> service.lockAndLoad(shared.number()))))
                .defaultIfEmpty(shared);
    }

    /** Returns the followers' merged tickets. Each takes those with it that were merged into it. */
    private Flux<Ticket> ticketsOf(List<ResidentId> followers, Ticket target) {
        return tickets.duplicatesOf(target)
                .collectList()
                .flatMapIterable(duplicates -> duplicates)
                .concatMap(each -> followers.contains(each.resident()) ? Flux.just(each) : ticketsOf(followers, each));
    }

    /** The follower was told the shared ticket's priority, and may have raised it. */
    private Mono<Ticket> raiseTo(Ticket shared, Ticket own) {
        if (shared.urgent()) {
            return priorities.raiseAlarm(own.number(), Actor.SYSTEM, shared.title(), AssignmentPolicy::anew);
        }
        return priorities.raiseTo(own, shared.labels().priority(), Actor.SYSTEM);
    }

    /** The history does not say which follower has added something, so only words that stand in their own messages go with them. */
    private Mono<List<Follower>> withAdditions(List<Follower> followers, Ticket shared) {
        return tickets.history(shared)
                .filter(event -> event.actor().equals(Actor.NEIGHBOUR) && event.cause() == null)
                .filter(event -> event.action() == TicketAction.JOIN || event.action() == TicketAction.ADD)
                .collectList()
                .flatMapMany(said -> Flux.fromIterable(followers)
                        .concatMap(each ->
                                written.by(each.resident()).collectList().map(own -> withWords(each, said, own))))
                .collectList();
    }

    private static Follower withWords(Follower follower, List<TicketEvent> said, List<String> own) {
        Stream<String> added = said.stream()
                .filter(event -> !event.at().isBefore(follower.at()))
                .map(TicketEvent::note)
                .filter(note -> !follower.words().contains(note) && own.stream().anyMatch(text -> text.contains(note)));
        String words = Stream.concat(Stream.of(follower.words()), added)
                .filter(each -> !each.isBlank())
                .distinct()
                .collect(Collectors.joining("；"));
        return new Follower(follower.ticket(), follower.resident(), follower.at(), words);
    }

    /** The earliest follower becomes the reporter. The ticket has their words, and no more of the place than they have seen. */
    private Mono<Ticket> openFor(List<Follower> followers, Ticket shared) {
        Follower first = followers.get(0);
        return places.directory()
                .map(directory -> new NewTicket(
                                first.resident(),
                                shared.category(),
                                shared.title(),
                                first.words().isBlank() ? shared.title() : first.words(),
                                first.words(),
                                shared.place(),
                                directory.nameOf(shared.place()),
                                shared.urgent())
                        .asComplaint(shared.aboutCompany()))
                .zipWith(reassignments.loadAssignmentPolicy().map(policy -> sameAssignee(shared, policy)))
                .flatMap(next ->
                        store.insert(next.getT1(), shared.labels().priority(), next.getT2(), true, service.now()))
                .delayUntil(opened -> store.link(shared.id(), opened.id(), service.now()))
                .delayUntil(opened -> Flux.fromIterable(followers).concatMap(each -> bring(each, opened)))
                .delayUntil(this::recordOpening)
                .flatMap(opened -> Flux.fromIterable(followers)
                        .skip(1)
                        .concatMap(each -> service.change(
                                opened.number(), TicketCommand.of(TicketAction.JOIN, Actor.NEIGHBOUR, each.words())))
                        .last(opened));
    }

    /** Offers the new ticket to the shared ticket's assignee, unless they are away, or off duty while it is pressing. A running limit to accept is kept. */
    private static Assignment sameAssignee(Ticket shared, AssignmentPolicy policy) {
        Optional<Assignment> other = shared.countsElapsedTime() || policy.isAway(shared.assignee())
                ? policy.forToday(shared)
                : Optional.empty();
        if (other.isPresent()) {
            return other.get();
        }
        Assignment anew = policy.restartDeadlines(shared.withStatus(TicketStatus.DISPATCHED));
        return shared.allows(TicketAction.ACCEPT) && !shared.isOverdue(policy.now())
                ? anew.noLaterThan(shared.assignment())
                : anew;
    }

    private Mono<Void> bring(Follower follower, Ticket opened) {
        Mono<Void> follow = follower.resident().equals(opened.resident())
                ? Mono.empty()
                : store.follow(opened.id(), follower.resident(), follower.words(), follower.at());
        return follow.then(attachments.move(
                follower.resident(), follower.ticket().value(), opened.id().value()));
    }

    private Mono<Void> recordOpening(Ticket opened) {
        TicketCommand open = TicketCommand.of(TicketAction.OPEN, Actor.SYSTEM, opened.summary());
        TicketCommand dispatch = TicketCommand.of(TicketAction.DISPATCH, Actor.SYSTEM, opened.office())
                .because(ChangeReason.CARRIED_ON);
        return service.recordEvent(opened.beforeDispatch(opened.assignment()), open)
                .then(Mono.defer(() -> service.recordEvent(opened, dispatch)));
    }
}
