package org.bandeng.ticket;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Merges, splits, links and tags tickets. */
@Service
@RequiredArgsConstructor
public class TicketRelations {

    private final TicketService ticketService;
    private final TicketStore store;
    private final TicketRepository tickets;
    private final PriorityService priorities;
    private final MergedTickets merges;
    private final SharedTickets shared;
    private final Reassignments reassignments;
    private final PriceRepository prices;
    private final PublishedDialogs dialogs;

    /**
     * Merges a duplicate into another ticket. The duplicate's reporters become followers of the target, which also gets
     * its plate, bay and charger. If the duplicate is the more pressing one ({@link MergeOrder}), the two change roles.
     *
     * @param version the version of the duplicate that the caller saw
     * @return the one that stays, or empty if either ticket is unknown; fails like {@link TicketService#change(TicketNumber, int,
     *     TicketCommand)}, and also if the target is not open or is the same ticket, if {@link PersonalAlarms} forbids it, or if
     *     the one that would end has an agreed visit or a price
     */
    @Transactional
    public Mono<Ticket> merge(TicketNumber number, int version, TicketNumber into, StaffId staff) {
        Actor who = Actor.staff(staff);
        return ticketService.lockAndLoad(into).flatMap(other -> {
            if (number.equals(into) || !other.allows(TicketAction.JOIN)) {
                return Mono.error(new IllegalTicketActionException(other, TicketAction.MERGE, who));
            }
            return ticketService.changeIfVersionMatches(
                    number,
                    version,
                    ticket -> MergeOrder.KEPT_FIRST.compare(ticket, other) < 0
                            ? mergeInto(other, ticket, who)
                            : mergeInto(ticket, other, who));
        });
    }

    /**
     * Registers a report as a duplicate of an open ticket, so that no second repairer is sent. It keeps a number and its words, and
     * {@link #unmerge} can set it free.
     *
     * @return the new ticket, which has ended; fails like {@link #merge}, and if the open ticket's readers may not read the report
     */
    @Transactional
    public Mono<Ticket> openAsDuplicate(NewTicket report, TicketNumber into, StaffId staff) {
        Actor who = Actor.staff(staff);
        return ticketService
                .lockAndLoad(into)
                .filter(target -> target.allows(TicketAction.JOIN))
                .switchIfEmpty(ValidationException.error("join-ended"))
                .flatMap(target -> ticketService
                        .openUnassigned(report, who)
                        .doOnNext(duplicate ->
                                ValidationException.require(!isMorePrivate(duplicate, target), "join-private", ""))
                        .flatMap(duplicate -> mergeInto(duplicate, target, who)
                                .flatMap(kept -> priorities.raiseTo(
                                        kept,
                                        report.today() ? Labels.Priority.TODAY : Labels.Priority.NORMAL,
                                        Actor.SYSTEM))
                                .then(tickets.find(duplicate.id()))));
    }

    /** One click shows no warning, so it must not give a company or a neighbour's repairer what the report's own category keeps from them. */
    private boolean isMorePrivate(Ticket report, Ticket target) {
        Confidentiality confidentiality = Confidentiality.of(dialogs.scripts());
        return (confidentiality.covers(report) && !confidentiality.covers(target))
                || (report.company() == null
                        && target.company() != null
                        && !report.category().equals(target.category()));
    }

    private Mono<Ticket> mergeInto(Ticket duplicate, Ticket kept, Actor who) {
        if (!PersonalAlarms.mayMerge(duplicate, kept)) {
            return ValidationException.error("personal-alarm");
        }

        if (duplicate.comingVisit(ticketService.now()).isPresent()) {
            return ValidationException.error("agreed-visit");
        }
        TicketCommand link = TicketCommand.of(TicketAction.LINK, who, MergedTickets.MERGED + duplicate.number());
        return hasPrice(duplicate)
                .doOnNext(priced -> ValidationException.require(!priced, "merge-price", ""))
                .then(requireSameReaders(duplicate, kept))
                .then(reassignments.requireOwn(duplicate, who))
                .then(Mono.defer(() -> merges.merge(duplicate, kept, who)))
                .flatMap(target -> ticketService.execute(target, link));
    }

    /** A price stays on its ticket, so a merge would hide it from the repairer, and a later payment would be told to the neighbour. */
    private Mono<Boolean> hasPrice(Ticket ticket) {
        return prices.of(ticket.id()).map(Price::concernsReporter);
    }

    private Mono<Void> requireSameReaders(Ticket one, Ticket other) {
        return reassignments
                .loadAssignmentPolicy()
                .filter(policy -> one.aboutCompany() != other.aboutCompany()
                        && !policy.roles().organisations().isRunByCompany())
                .flatMap(any -> ValidationException.error("merge-complaint"));
    }

    /** Returns whether an event records that staff have merged a duplicate into its ticket. */
    public static boolean isMerge(TicketEvent event) {
        return event.action() == TicketAction.LINK && event.note().startsWith(MergedTickets.MERGED);
    }

    /**
     * Merges two tickets that their reporter calls one matter. The target gets the duplicate's words. If only the duplicate has an
     * agreed visit or a price, the two change roles.
     *
     * @return the one that stays; empty unless both are open, ordinary tickets of this resident, and one has neither
     */
    @Transactional
    public Mono<Ticket> mergeByReporter(TicketNumber number, TicketNumber into, ResidentId reporter) {
        Predicate<Ticket> mergeable =
                ticket -> ticket.resident().equals(reporter) && ticket.status().isOpen() && !ticket.urgent();
        return ticketService
                .lockAndLoad(into)
                .filter(mergeable.and(any -> !number.equals(into)))
                .flatMap(target -> ticketService
                        .lockAndLoad(number)
                        .filter(mergeable.and(duplicate -> duplicate.aboutCompany() == target.aboutCompany()))
                        .flatMap(duplicate -> mayEnd(duplicate)
                                .flatMap(ends -> ends
                                        ? mergeOwn(duplicate, target)
                                        : Mono.just(target)
                                                .filterWhen(this::mayEnd)
                                                .flatMap(_ -> mergeOwn(target, duplicate)))));
    }

    /**
     * Merges a resident's ticket into a neighbour's, which they then follow. It gets their words and their priority.
     *
     * @return the neighbour's ticket; empty unless both are open and ordinary, and nobody has accepted the resident's
     */
    @Transactional
    public Mono<Ticket> joinNeighbour(TicketNumber own, TicketNumber neighbours) {
        Predicate<Ticket> ordinary = ticket -> ticket.status().isOpen() && !ticket.urgent() && !ticket.aboutCompany();
        return ticketService
                .lockAndLoad(neighbours)
                .filter(ordinary)
                .flatMap(target -> ticketService
                        .lockAndLoad(own)
                        .filter(ordinary.and(ticket -> ticket.allows(TicketAction.ACCEPT)
                                && ticket.comingVisit(ticketService.now()).isEmpty()))
                        .flatMap(duplicate -> Objects.equals(duplicate.place(), target.place())
                                ? Mono.just(duplicate)
                                : shared.releaseFollowers(duplicate))
                        .flatMap(duplicate -> merges.merge(duplicate, target, Actor.RESIDENT)
                                .flatMap(kept -> ticketService.apply(
                                        kept,
                                        TicketCommand.of(TicketAction.JOIN, Actor.NEIGHBOUR, duplicate.summary())))
                                .flatMap(joined -> priorities.raiseTo(
                                        joined, duplicate.labels().priority(), Actor.NEIGHBOUR))));
    }

    private Mono<Boolean> mayEnd(Ticket ticket) {
        return hasPrice(ticket)
                .map(priced ->
                        !priced && ticket.comingVisit(ticketService.now()).isEmpty());
    }

    /** Followers come along only to the same kind of problem at the same place. */
    private Mono<Ticket> mergeOwn(Ticket duplicate, Ticket target) {
        boolean same =
                duplicate.category().equals(target.category()) && Objects.equals(duplicate.place(), target.place());
        return (same ? Mono.just(duplicate) : shared.releaseFollowers(duplicate))
                .flatMap(own -> merges.merge(own, target, Actor.RESIDENT).flatMap(kept -> takeOver(kept, own)));
    }

    /** The duplicate's words and priority must not get lost. */
    private Mono<Ticket> takeOver(Ticket target, Ticket merged) {
        TicketCommand add = TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, merged.words());
        Ticket worded = target.summary().contains(merged.summary()) ? target : target.appendToSummary(merged.summary());
        // Only a matter for today needs other deadlines.
        Labels.Priority priority = merged.labels().priority();
        boolean higher =
                !merged.isForToday() && priority.compareTo(target.labels().priority()) > 0;
        return ticketService
                .apply(higher ? worded.withPriority(priority) : worded, add)
                .flatMap(added -> priorities.raiseTo(added, priority, Actor.RESIDENT));
    }

    /**
     * Takes a merge back. The duplicate goes on as before, and its reporters no longer follow the target.
     *
     * @return the duplicate, or empty if it is unknown; fails with {@link IllegalTicketActionException} if it is not merged
     */
    @Transactional
    public Mono<Ticket> unmerge(TicketNumber number, StaffId staff) {
        return merges.unmerge(number, Actor.staff(staff));
    }

    /**
     * Opens a second ticket for another problem mentioned in the first, and links both.
     *
     * @param newTicket the data of the second ticket
     * @return the second ticket
     */
    @Transactional
    public Mono<Ticket> split(TicketNumber number, NewTicket newTicket, StaffId staff) {
        return ticketService
                .open(newTicket, Actor.staff(staff))
                .flatMap(second -> linkBoth(number, second.number(), staff).thenReturn(second));
    }

    /**
     * Links two tickets.
     *
     * @return the first ticket; empty if either is unknown or both are the same
     */
    @Transactional
    public Mono<Ticket> link(TicketNumber one, TicketNumber other, StaffId staff) {
        return one.equals(other) ? Mono.empty() : linkBoth(one, other, staff);
    }

    private Mono<Ticket> linkBoth(TicketNumber one, TicketNumber other, StaffId staff) {
        Actor who = Actor.staff(staff);
        return tickets.byNumber(one)
                .flatMap(first -> tickets.byNumber(other)
                        .flatMap(second -> store.link(first.id(), second.id(), ticketService.now())
                                .then(ticketService.change(other, TicketCommand.of(TicketAction.LINK, who, "— " + one)))
                                .then(ticketService.change(
                                        one, TicketCommand.of(TicketAction.LINK, who, "— " + other)))));
    }

    /**
     * Replaces a ticket's tags if its version is unchanged.
     *
     * @param tags cut to {@link Labels#MAX_TAGS} tags of {@link Labels#MAX_TAG_LENGTH} characters each
     * @return see {@link TicketService#change(TicketNumber, int, TicketCommand)}
     */
    public Mono<Ticket> tag(TicketNumber number, int version, List<String> tags, StaffId staff) {
        List<String> clean = tags.stream()
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .map(tag -> Excerpt.start(tag, Labels.MAX_TAG_LENGTH))
                .distinct()
                .limit(Labels.MAX_TAGS)
                .toList();
        return ticketService.changeIfVersionMatches(
                number,
                version,
                ticket -> ticketService.apply(
                        ticket.withLabels(new Labels(ticket.labels().priority(), clean)),
                        TicketCommand.of(TicketAction.TAG, Actor.staff(staff), String.join("，", clean))
                                .inPrivate()));
    }
}
