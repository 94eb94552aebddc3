package org.bandeng.ticket.notification;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.appointment.Proposal;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the news of a notice is still true, by comparing its ticket then and now. Pure.
 *
 * @param reader the colleague whom the notice is for; null for a resident
 */
record NoticeValidity(Ticket then, Ticket now, @Nullable StaffId reader, Instant writtenAt, Instant at) {

    private static final List<String> RESULTS = List.of("resolved", "explained");

    /** What a notice says. Every claim but {@link #WORDS} also ends when the ticket ends or reopens, or changes hands for its reader. */
    enum Claim {
        /** What a colleague has written, which is never outdated. */
        WORDS,
        /** Something that has happened. */
        EVENT,
        /** Who has the ticket, and how far it is. */
        STAGE,
        DEADLINE,
        PLACE,
        /** A time that waits for an answer. */
        PROPOSAL,
        /** An agreed visit. */
        VISIT,
        /** That a visit does not take place. */
        NO_VISIT,
        /** The stage, the deadline and the visit. */
        ALL;

        static Claim of(String notice) {
            return switch (notice.replaceFirst("^work-", "")) {
                case "progress", "staff-message", "mentioned", "referral-answered" -> WORDS;
                case "dispatched",
                        "dispatched-to-office",
                        "escalated",
                        "passed-up",
                        "accepted",
                        "in-progress",
                        "waiting-resident",
                        "waiting-parts",
                        "waiting-office",
                        "resolved",
                        "explained",
                        "survey-again",
                        "reopened",
                        "resumed",
                        "withdrawn",
                        "merged",
                        "offered",
                        "details",
                        "unassigned",
                        "alerted",
                        "passed-on" -> STAGE;
                case "deadline-changed", "reminder", "overdue" -> DEADLINE;
                case "relocated" -> PLACE;
                case "appointment-proposed" -> PROPOSAL;
                case "appointment-agreed", "appointment-kept", "appointment-reminder", "postponed" -> VISIT;
                case "appointment-cancelled",
                        "appointment-declined",
                        "appointment-reassigned",
                        "appointment-restored" -> NO_VISIT;
                case OutdatedNotices.PRESENT_STATE -> ALL;
                default -> EVENT;
            };
        }
    }

    /** @param later the notices that the reader was written since */
    boolean holds(String notice, List<String> later) {
        Claim claim = Claim.of(notice);
        if (claim == Claim.WORDS || isOpenAlarm(notice)) {
            return true;
        }
        boolean repeated = claim != Claim.EVENT && claim != Claim.NO_VISIT && isRepeatedIn(later, notice);
        return !repeated
                && then.status().isOpen() == now.status().isOpen()
                && isReaders(then) == isReaders(now)
                && holds(claim);
    }

    /** Returns whether later notices tell all that a dropped one would have, so that the present state need not take its place. */
    static boolean isSuperseded(String notice, List<String> later) {
        Claim claim = Claim.of(notice);
        return later.stream()
                .anyMatch(each -> Claim.of(each) == Claim.ALL
                        || switch (claim) {
                            case ALL -> false;
                            case VISIT, NO_VISIT -> RESULTS.contains(each);
                            case PLACE -> Claim.of(each) == claim;
                            // Only the reopening names the place, which may have been renamed meanwhile.
                            default ->
                                !notice.equals("reopened")
                                        && (tellsWhoHasIt(each)
                                                || (claim == Claim.DEADLINE && Claim.of(each) == claim));
                        });
    }

    /** Returns whether a notice says who has the ticket. Holds and alerts to the office do not. */
    private static boolean tellsWhoHasIt(String notice) {
        return Claim.of(notice) == Claim.STAGE
                && !notice.startsWith("waiting-")
                && !notice.equals(AssigneePushes.UNASSIGNED)
                && !notice.equals(AssigneePushes.ALERTED);
    }

    private boolean holds(Claim claim) {
        return switch (claim) {
            case WORDS, EVENT -> true;
            case STAGE -> hasSameStage();
            case DEADLINE -> hasSameStage() && Objects.equals(then.dueAt(), now.dueAt());
            case PLACE -> then.placeText().equals(now.placeText());
            case PROPOSAL -> hasSameProposal();
            case VISIT -> hasSameVisit() && now.comingVisit(at).isPresent();
            case NO_VISIT -> now.appointment() == null || Objects.equals(then.appointment(), now.appointment());
            case ALL -> holds(Claim.DEADLINE) && hasSameVisit();
        };
    }

    /** An alert about an emergency stays true until somebody has accepted the ticket. */
    private boolean isOpenAlarm(String notice) {
        return now.urgent()
                && now.allows(TicketAction.ACCEPT)
                && (notice.equals(AssigneePushes.UNASSIGNED)
                        || notice.equals(AssigneePushes.ALERTED)
                        || (notice.equals(AssigneePushes.PASSED_ON) && then.urgent() && !isReaders(now)));
    }

    private static boolean isRepeatedIn(List<String> later, String notice) {
        return later.contains(notice)
                || (RESULTS.contains(notice) && later.stream().anyMatch(RESULTS::contains));
    }

    boolean isReaders(Ticket ticket) {
        return reader != null && reader.equals(ticket.assignee());
    }

    boolean hasSameStage() {
        return stage(then) == stage(now)
                && (!now.status().isOpen()
                        || (Objects.equals(then.assignee(), now.assignee())
                                && then.assignment().isWithOfficeOf(now.assignment())));
    }

    /** An acceptance stays true when the work starts, and a result when the ticket closes. */
    private static TicketStatus stage(Ticket ticket) {
        return switch (ticket.status()) {
            case OPENED -> TicketStatus.DISPATCHED;
            case IN_PROGRESS -> TicketStatus.ACCEPTED;
            case CLOSED -> TicketStatus.RESOLVED;
            default -> ticket.status();
        };
    }

    private boolean hasSameProposal() {
        Proposal proposal = now.proposal();
        return proposal != null
                && proposal.equals(then.proposal())
                && !proposal.time().isOver(at);
    }

    private boolean hasSameVisit() {
        return then.comingVisit(writtenAt).equals(now.comingVisit(at));
    }
}
