package org.bandeng.ticket;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.bandeng.ticket.staff.MentionException;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Corrects a ticket's category, place or text, and reassigns it if somebody else is responsible then. */
@Service
@RequiredArgsConstructor
public class TicketCorrections {

    /** Marks a correction in the summary, which only staff read. */
    public static final String CORRECTION = "更正：";

    private static final String BILL = " → 账单有误";

    private final TicketService service;
    private final TicketRepository tickets;
    private final Reassignments reassignments;
    private final SharedTickets shared;
    private final MergedTickets merges;
    private final TransactionalOperator transaction;

    /**
     * Changes a ticket's category and, if necessary, reassigns it by the routing rules.
     *
     * @param version the version that the caller saw
     * @param title the category's display name
     * @return see {@link TicketService#change(TicketNumber, int, TicketCommand)}
     */
    public Mono<Ticket> recategorize(TicketNumber number, int version, String category, String title, StaffId staff) {
        return service.changeIfVersionMatches(
                number, version, ticket -> recategorize(ticket, category, title, Actor.staff(staff)));
    }

    /** Gives the company a supposed complaint that only disputes a bill. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> markAsBill(TicketNumber number, int version, StaffId staff) {
        return service.changeIfVersionMatches(
                number,
                version,
                ticket -> reassignments
                        .loadAssignmentPolicy()
                        .flatMap(policy -> Mono.justOrEmpty(ComplaintHandover.placeOf(ticket, policy)))
                        .filter(any -> ticket.aboutCompany())
                        .switchIfEmpty(ValidationException.error("hand-over-company"))
                        .map(estate -> ticket.place() == null ? ticket.withPlace(estate.id()) : ticket)
                        .flatMap(placed -> correct(
                                ticket,
                                placed.asComplaint(false),
                                TicketCommand.of(
                                        TicketAction.RECATEGORIZE, Actor.staff(staff), ticket.title() + BILL))));
    }

    /**
     * Changes a ticket's place and reassigns it if somebody else is responsible there.
     *
     * @param version the version that the caller saw
     * @return see {@link TicketService#change(TicketNumber, int, TicketCommand)}
     */
    public Mono<Ticket> relocate(
            TicketNumber number, int version, @Nullable PlaceId place, String text, StaffId staff) {
        return Mentions.containsMention(text)
                ? Mono.error(new MentionException())
                : service.changeIfVersionMatches(
                        number,
                        version,
                        ticket -> correct(
                                ticket,
                                movedTo(ticket, place, text),
                                TicketCommand.of(TicketAction.RELOCATE, Actor.staff(staff), "→ " + text)));
    }

    /**
     * Sets the place that the resident supplied or corrected after reporting. Followers stay at theirs.
     *
     * @param place null if the place is not in the directory
     * @return the ticket; empty if it does not exist or is no longer open
     */
    public Mono<Ticket> locate(TicketNumber number, @Nullable PlaceId place, String placeText) {
        return transaction.transactional(service.lockAndLoad(number)
                .filter(ticket -> ticket.allows(TicketAction.RELOCATE))
                .flatMap(ticket -> moves(ticket, place) ? shared.releaseFollowers(ticket) : Mono.just(ticket))
                .flatMap(ticket -> correct(
                        ticket,
                        movedTo(ticket, place, placeText),
                        TicketCommand.of(TicketAction.RELOCATE, Actor.RESIDENT, placeText))));
    }

    /** The summary still has the place that was reported. So it ends with the present one, and loses any earlier correction of the place. */
    private Ticket movedTo(Ticket ticket, @Nullable PlaceId place, String placeText) {
        if (placeText.startsWith(ticket.placeText())) {
            return ticket.withPlace(place, placeText);
        }
        return ticket.withSummary(withoutCorrectedPlace(ticket))
                .appendToSummary(CORRECTION + placeText)
                .withPlace(place, placeText);
    }

    static String withoutCorrectedPlace(Ticket ticket) {
        return Stream.of(ticket.summary().split("；", -1))
                .filter(piece -> !piece.startsWith(CORRECTION)
                        || !ticket.placeText().startsWith(piece.substring(CORRECTION.length())))
                .collect(Collectors.joining("；"));
    }

    /** A first place moves nobody's report, and neither does another floor or door of the same place. */
    private static boolean moves(Ticket ticket, @Nullable PlaceId to) {
        return ticket.place() == null
                ? !ticket.placeText().isEmpty()
                : !ticket.place().equals(to);
    }

    /**
     * Sets the category after the reporter has corrected what is broken.
     *
     * @return the ticket; empty if it is urgent, a complaint about the company or already accepted, because staff then decide. A matter for today may be a
     *     former emergency, which gets its real category even then
     */
    public Mono<Ticket> recategorizeByReporter(TicketNumber number, String category, String title) {
        return transaction.transactional(service.lockAndLoad(number)
                .filter(ticket -> !ticket.aboutCompany())
                .filter(ticket -> ticket.isForToday()
                        ? ticket.status().isOpen()
                        : ticket.allows(TicketAction.ACCEPT) && !ticket.urgent())
                .flatMap(shared::releaseFollowers)
                .flatMap(ticket -> recategorize(ticket, category, title, Actor.RESIDENT)));
    }

    private Mono<Ticket> recategorize(Ticket ticket, String category, String title, Actor actor) {
        return withCategory(ticket, category, title, actor.staff() != null)
                .flatMap(corrected -> correct(
                        ticket,
                        corrected,
                        TicketCommand.of(TicketAction.RECATEGORIZE, actor, ticket.title() + " → " + title)));
    }

    /** Staff who choose the company's category mean a complaint, even if its words mention a bill. */
    private Mono<Ticket> withCategory(Ticket ticket, String category, String title, boolean byStaff) {
        return reassignments
                .loadAssignmentPolicy()
                .map(policy -> ticket.withCategory(category, title)
                        .asComplaint(
                                byStaff
                                        ? policy.mayBeComplaint(category)
                                        : policy.isComplaint(category, ticket.summary())));
    }

    /** Replaces a guessed category. Returns empty once staff have acted on the ticket, or a neighbour relies on it, or if it would cease to be confidential . */
    public Mono<Ticket> replaceCategory(
            TicketNumber number, String category, String title, Confidentiality confidential) {
        return transaction.transactional(service.lockAndLoad(number)
                .filter(ticket -> !confidential.covers(ticket)
                        || confidential.covers(
                                ticket.withCategory(category, title).mapTexts(text -> "")))
                .filterWhen(ticket -> tickets.history(ticket)
                        .all(event -> event.action() != TicketAction.JOIN
                                && (event.actor().staff() == null || event.action() == TicketAction.OPEN)))
                .flatMap(ticket -> recategorizeByReporter(number, category, title)));
    }

    /** Applies a command of the reporter, and adds its note to the summary, because it goes on with their report. */
    public Mono<Ticket> continueStory(TicketNumber number, TicketCommand command) {
        return transaction.transactional(service.lockAndLoad(number)
                .flatMap(ticket -> command.action() == TicketAction.ADD && ticket.endsWith(command.note())
                        ? Mono.just(ticket)
                        : service.execute(ticket.appendToSummary(command.note()), command)));
    }

    /**
     * Adds the reporter's correction to the summary, even after the ticket was accepted.
     *
     * @return the ticket; empty if it was withdrawn or merged
     */
    public Mono<Ticket> correctText(TicketNumber number, String words) {
        TicketCommand add = TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, words);
        return transaction.transactional(service.lockAndLoad(number)
                .filter(ticket -> ticket.allows(TicketAction.ADD))
                .flatMap(ticket -> service.apply(ticket.appendToSummary(CORRECTION + add.note()), add))
                .flatMap(service::resumeIfWaitingForResident));
    }

    /**
     * Stores the plate, bay or charger that the reporter has named, and adds their words.
     *
     * @param adds whether the reporter's numbers stay beside the new ones, as those of neighbours always do
     * @return the ticket; empty if it was withdrawn or merged
     */
    public Mono<Ticket> noteParking(TicketNumber number, ParkingDetails said, boolean adds, String words) {
        return transaction.transactional(service.lockAndLoad(number)
                .filter(ticket -> ticket.allows(TicketAction.ADD))
                .flatMap(ticket -> merges.asSeenByReporter(ticket)
                        .map(Ticket::parking)
                        .map(own -> (adds ? own.plus(said) : own.replacedBy(said))
                                .plus(ticket.parking().without(own.values())))
                        .map(ticket::withParking))
                .flatMap(ticket -> service.execute(ticket, TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, words))));
    }

    /** Sets the plate, bay and charger. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> editParking(TicketNumber number, int version, ParkingDetails parking, StaffId staff) {
        return service.changeIfVersionMatches(
                number,
                version,
                ticket -> service.apply(
                        ticket.withParking(parking.map(Markup::strip)),
                        TicketCommand.of(TicketAction.EDIT, Actor.staff(staff), "")
                                .inPrivate()));
    }

    /** Sets the gist; an empty one is picked from the summary again. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> editGist(TicketNumber number, int version, String gist, StaffId staff) {
        return service.changeIfVersionMatches(
                number,
                version,
                ticket -> service.apply(
                        ticket.withGist(Markup.strip(gist)),
                        TicketCommand.of(TicketAction.EDIT, Actor.staff(staff), "")
                                .inPrivate()));
    }

    private Mono<Ticket> correct(Ticket before, Ticket corrected, TicketCommand command) {
        return reassignment(before, corrected, command.action())
                .map(command::withAssignment)
                .defaultIfEmpty(command)
                .flatMap(complete ->
                        withoutForeignCompany(corrected).flatMap(ticket -> service.apply(ticket, complete)));
    }

    /** A company has no claim to a ticket that turns out to be elsewhere. If its guard is still sent there, he reads it as its assignee. */
    private Mono<Ticket> withoutForeignCompany(Ticket ticket) {
        return reassignments
                .loadAssignmentPolicy()
                .map(policy -> ticket.status().isOpen() && policy.holders().hasLeftItsCompany(ticket)
                        ? ticket.withCompany(null)
                        : ticket);
    }

    /** Returns the assignment that a correction would lead to, or empty if it would not change. */
    public Mono<Assignment> preview(Ticket ticket, String category, @Nullable PlaceId place) {
        return category.equals(ticket.category())
                ? reassignment(ticket, ticket.withPlace(place, ""), TicketAction.RELOCATE)
                : withCategory(ticket, category, "", true)
                        .flatMap(corrected ->
                                reassignment(ticket, corrected.withPlace(place, ""), TicketAction.RECATEGORIZE));
    }

    /**
     * Returns the new assignment of a corrected ticket, if any. An assignee who has accepted keeps the ticket if the office is
     * unchanged or the ticket was escalated to them.
     */
    private Mono<Assignment> reassignment(Ticket before, Ticket corrected, TicketAction action) {
        return reassignments
                .loadAssignmentPolicy()
                .filter(policy -> before.status().isOpen())
                .mapNotNull(policy -> {
                    Function<Ticket, Assignment> rule = ticket -> policy.byRule(RoutingCriteria.of(ticket))
                            .map(AssignmentPolicy.RoutingDecision::assignment)
                            .orElseGet(() -> policy.atDispatchers(RoutingCriteria.of(ticket)));
                    Assignment assignment = rule.apply(corrected);
                    Assignment former = rule.apply(before);
                    if (corrected.aboutCompany() && !before.aboutCompany()) {
                        return assignment;
                    }
                    boolean others = !assignment.isWithOfficeOf(before.assignment());
                    boolean climbed = before.level().compareTo(former.level()) > 0
                            && before.level().compareTo(assignment.level()) > 0;
                    boolean anew = before.allows(TicketAction.ACCEPT)
                            ? others || action == TicketAction.RELOCATE || !assignment.equals(former)
                            : others && !climbed && !assignment.equals(former);
                    boolean same = !others
                            && assignment.level() == before.level()
                            && Objects.equals(assignment.assignee(), before.assignee());
                    // The same people get no more time because of a correction.
                    boolean stays =
                            same && action == TicketAction.RELOCATE && before.status() == TicketStatus.DISPATCHED;
                    return anew && !stays ? assignment : null;
                });
    }

    /** Changes the summary. The history keeps the original. Fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}. */
    public Mono<Ticket> edit(TicketNumber number, int version, String summary, StaffId staff) {
        return Mentions.containsMention(summary)
                ? Mono.error(new MentionException())
                : service.changeIfVersionMatches(
                        number,
                        version,
                        ticket -> service.apply(
                                ticket.withSummary(summary),
                                TicketCommand.of(TicketAction.EDIT, Actor.staff(staff), "")
                                        .inPrivate()));
    }
}
