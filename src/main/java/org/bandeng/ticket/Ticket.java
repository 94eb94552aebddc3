package org.bandeng.ticket;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lombok.AccessLevel;
import lombok.With;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.Organisations;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.nlu.privacy.ParkingReader;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.routing.RequestKind;
import org.jspecify.annotations.Nullable;

/**
 * A resident's request. Immutable; every change yields the next version.
 *
 * @param category the script's name, such as {@code lighting}
 * @param title the category's display name, such as 照明报修
 * @param summary the resident's statements, combined for the assignee
 * @param words the resident's first message
 * @param gist what staff have written in place of the gist that {@link TicketGists} picks; usually empty
 * @param placeText the place as text, even if it is not in the directory
 * @param parking the plate, bay and charger that were named
 * @param urgent whether somebody must go at once
 * @param assignment the responsible party and the deadlines
 * @param outcome null if the ticket is open, withdrawn or merged
 * @param waiting null if the ticket is not on hold
 * @param mergedInto the ticket that replaces this one; null if it was not merged
 * @param appointment the agreed time of the visit; null if there is none
 * @param proposal a time for the visit that waits for an answer; null if there is none
 * @param version the number of events in its history
 * @param company the last property company that has held it; null if none has
 * @param aboutCompany whether it is a complaint about the company or its people, who never read it
 */
@With(AccessLevel.PACKAGE)
public record Ticket(
        TicketId id,
        TicketNumber number,
        ResidentId resident,
        String category,
        String title,
        String summary,
        String words,
        String gist,
        @Nullable PlaceId place,
        String placeText,
        ParkingDetails parking,
        boolean urgent,
        TicketStatus status,
        Assignment assignment,
        @Nullable Resolution outcome,
        @Nullable OnHold waiting,
        Labels labels,
        @Nullable TicketId mergedInto,
        @Nullable Appointment appointment,
        @Nullable Proposal proposal,
        int version,
        Instant openedAt,
        Instant updatedAt,
        @Nullable OrganisationId company,
        boolean aboutCompany) {

    public static final int MAX_SUMMARY_LENGTH = 10_000;

    /** A push must leave room for the deadline and the buttons. */
    private static final int LONGEST_IN_PUSH = 400;

    /** After this time the problem may have changed, so the resident reports it anew. Staff have no limit. */
    public static final Duration RESTORE_WINDOW = Duration.ofHours(24);

    /** Returns the responsible office. */
    public String office() {
        return assignment.office();
    }

    /** Returns the person who has the ticket or is asked to accept it, or null if there is none. */
    public @Nullable StaffId assignee() {
        return assignment.assignee();
    }

    public Level level() {
        return assignment.level();
    }

    /** Returns the next deadline, or null if the ticket has ended. */
    public @Nullable Instant dueAt() {
        return assignment.dueAt();
    }

    /** Returns whether it must be dealt with today, although it is no emergency. */
    public boolean isForToday() {
        return !urgent && labels.priority() == Labels.Priority.TODAY;
    }

    /** Returns whether the deadlines count elapsed time rather than working time. */
    public boolean countsElapsedTime() {
        return urgent || isForToday();
    }

    public boolean isOverdue(Instant now) {
        return status.isOpen() && dueAt() != null && dueAt().isBefore(now);
    }

    /** Returns the agreed visit, unless it is over or the ticket is no longer open. */
    public Optional<Appointment> comingVisit(Instant now) {
        return Optional.ofNullable(appointment).filter(time -> status.isOpen() && !time.isOver(now));
    }

    public boolean allows(TicketAction action) {
        return action.isPossibleFrom(status);
    }

    /** Returns whether the actor may perform the action in the current status. Stewards may change only their own tickets. */
    public boolean allows(TicketAction action, Actor actor) {
        return allows(action)
                && action.isPossibleBy(actor.kind())
                && (actor.kind() != Actor.Kind.STEWARD
                        || actor.staff() != null && actor.staff().equals(assignee()));
    }

    /** Returns whether the reporter may still restore the ticket. The withdrawal is the last change of a withdrawn ticket. */
    public boolean isRestorableByReporter(Instant now) {
        return allows(TicketAction.RESTORE) && !now.isAfter(updatedAt.plus(RESTORE_WINDOW));
    }

    Ticket nextVersion(
            TicketStatus next, Assignment assigned, @Nullable Resolution end, @Nullable OnHold onHold, Instant now) {
        return withStatus(next)
                .withAssignment(assigned)
                .withOutcome(end)
                .withWaiting(onHold)
                .withVersion(version + 1)
                .withUpdatedAt(now);
    }

    /** Returns the first version of a ticket that was dispatched as it was opened. */
    Ticket beforeDispatch(Assignment first) {
        return withStatus(TicketStatus.OPENED)
                .withAssignment(first.withAssignee(null))
                .withVersion(1);
    }

    /** Returns as much of the summary as fits into a push. Corrections stand at its end. */
    public String shortSummary() {
        int end = LONGEST_IN_PUSH / 4;
        return summary.length() <= LONGEST_IN_PUSH
                ? summary
                : Excerpt.of(summary, LONGEST_IN_PUSH - end) + Excerpt.end(summary, end);
    }

    /** Returns whether the summary ends with these words, as a piece of their own or as a correction. */
    public boolean endsWith(String words) {
        return summary.endsWith("；" + words.strip()) || summary.endsWith("：" + words.strip());
    }

    /** Appends text to the summary, but not twice in a row. If the summary would become too long, the text appears only in the history. */
    Ticket appendToSummary(String more) {
        String all = more.isBlank() || endsWith(more) ? summary : summary + "；" + more.strip();
        return all.length() > MAX_SUMMARY_LENGTH ? this : withSummary(all);
    }

    Ticket with(AppointmentChange change) {
        return withAppointment(change.appointment()).withProposal(change.proposal());
    }

    /** Returns a copy that does not tell when somebody is at home. */
    public Ticket withoutVisit() {
        return withAppointment(null).withProposal(null);
    }

    /** Returns whether the community has opened it for a company, in place of a complaint. Then it has no words of a resident. */
    public boolean isHandedOver() {
        return category.equals(RequestKind.COMPANY_CATEGORY) && company != null && words.isEmpty();
    }

    /** Notes the company that holds the ticket now. */
    Ticket withHolderNoted(Organisations organisations) {
        return organisations.isCompany(assignment.organisation()) && !aboutCompany
                ? withCompany(assignment.organisation())
                : this;
    }

    /** Makes the ticket a complaint about the company, or takes that back. */
    Ticket asComplaint(boolean complaint) {
        return complaint ? withAboutCompany(true).withCompany(null) : withAboutCompany(false);
    }

    Ticket withPriority(Labels.Priority priority) {
        return withLabels(new Labels(priority, labels.tags()));
    }

    Ticket withCategory(String otherCategory, String otherTitle) {
        return withCategory(otherCategory).withTitle(otherTitle);
    }

    Ticket withPlace(@Nullable PlaceId otherPlace, String otherText) {
        // The bay follows the place, so that a ticket never names two.
        String bay = ParkingReader.read(otherText).bay();
        boolean leavesBay = !Objects.equals(place, otherPlace)
                && !ParkingReader.read(placeText).bay().isEmpty();
        return withPlace(otherPlace)
                .withPlaceText(otherText)
                .withParking(new ParkingDetails(
                        parking.plate(), bay.isEmpty() && !leavesBay ? parking.bay() : bay, parking.charger()));
    }

    /** Returns a copy with the function applied to the summary, the first message, the gist, the place text, the parking details and the tags. */
    public Ticket mapTexts(UnaryOperator<String> change) {
        List<String> tags =
                labels.tags().stream().map(change).filter(tag -> !tag.isEmpty()).toList();
        return withSummary(change.apply(summary))
                .withWords(change.apply(words))
                .withGist(change.apply(gist))
                .withPlaceText(change.apply(placeText))
                .withParking(parking.map(change))
                .withLabels(new Labels(labels.priority(), tags));
    }

    /** Shows neighbours only the directory's name of the place, because the reporter's own words may name their door or their car. */
    public Ticket asSeenBy(ResidentId reader, PlaceDirectory directory) {
        return resident.equals(reader)
                ? this
                : withPlaceText(directory.nameOf(place))
                        .withParking(ParkingDetails.NONE)
                        .withoutVisit();
    }
}
