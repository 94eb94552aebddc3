package org.bandeng.ticket.notification;

import static org.bandeng.ticket.TicketAction.ACCEPT;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Subject;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.ChangeRule;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketStatus;

/**
 * Decides who hears of a ticket's event. Each side gets the notice in the event's row of {@link ChangeRule}. If the assignee or the
 * deadline changed and that notice does not say so, it gets one that does. {@link VisitChange} does the same for the visit. Pure.
 *
 * @param previous the event before; the event itself if the ticket has just been opened
 */
record TicketChange(TicketEvent previous, TicketEvent event) {

    static final String DISPATCHED = "dispatched";
    static final String DEADLINE_CHANGED = "deadline-changed";

    /** These rows' notices name no deadline. */
    private static final Set<ChangeRule> WITHOUT_DEADLINE = Set.of(
            ChangeRule.RELOCATED,
            ChangeRule.PLACE_RENAMED,
            ChangeRule.STARTED,
            ChangeRule.NOTED,
            ChangeRule.WRITTEN_TO,
            ChangeRule.ADDED_TO,
            ChangeRule.URGED);

    /** A telephone number, a room or a door code, but no year. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]{3,}+(?![年元块米户多])");

    /** The version of a ticket that was just opened and dispatched. */
    private static final int FIRST_DISPATCH = 2;

    static boolean opensTicket(TicketEvent event) {
        return event.action() == TicketAction.OPEN
                || (event.version() == FIRST_DISPATCH
                        && event.action() == TicketAction.DISPATCH
                        && event.actor().kind() == Actor.Kind.SYSTEM);
    }

    /** Returns whether an event is one of many, about which staff get one summary. An emergency never is. */
    static boolean isSummarized(TicketEvent event) {
        ChangeReason cause = event.cause();
        return !event.ticket().urgent()
                && (cause == ChangeReason.AWAY || cause == ChangeReason.LEFT || cause == ChangeReason.RIGHTS_CHANGED);
    }

    /** Returns whether {@link PriceNotifications} tells the reporter and the assignee, in place of the row's notices. */
    boolean isAboutPrice() {
        return event.cause() != null && event.cause().isAboutPrice();
    }

    ChangeRule rule() {
        return ChangeRule.of(event.action(), event.cause());
    }

    Ticket before() {
        return previous.ticket();
    }

    Ticket after() {
        return event.ticket();
    }

    /** Returns the notice of the event itself for the reporters, or an empty string. */
    String toReporters() {
        // Followers must learn their new number, also in an emergency.
        return event.cause() == ChangeReason.CARRIED_ON
                ? ChangeRule.RESTORED.getReporterNotice()
                : ownNoticeToReporters();
    }

    private String ownNoticeToReporters() {
        if ((event.isPrivate() && rule() != ChangeRule.PLACE_RENAMED)
                || isAboutPrice()
                || (isLeftToWarnings() && rule() != ChangeRule.RELOCATED)) {
            return "";
        }
        String notice = rule().getReporterNotice();
        return switch (rule()) {
            case OPENED, OPENED_WITHOUT_RULE -> when(event.actor().kind() == Actor.Kind.STAFF, notice);
            case DISPATCHED, GIVEN_BACK -> when(!opensTicket(event) && !keepsPromise(), dispatched());
            case HELD -> notice + "-" + awaited().code();
            case RELOCATED -> when(movesPlace(), notice);
            case NOTED, WRITTEN_TO -> when(!event.note().isEmpty(), notice);
            case RESOLVED -> after().outcome() == Resolution.EXPLAINED ? "explained" : notice;
            case CLOSED ->
                when(event.cause() == ChangeReason.NO_ANSWER && after().outcome() == Resolution.UNCONFIRMED, notice);
            case REMINDED -> reminder();
            default -> notice;
        };
    }

    /** Offices have chosen their templates by the notice's name, so a contractor shares that of parts. */
    private OnHold.Reason awaited() {
        OnHold.Reason what = Objects.requireNonNull(after().waiting()).what();
        return what == OnHold.Reason.CONTRACTOR ? OnHold.Reason.PARTS : what;
    }

    /** Returns the notice of a new assignee or deadline that the event's own does not name, or an empty string. */
    String consequenceToReporters() {
        boolean said = !toReporters().isEmpty() && !WITHOUT_DEADLINE.contains(rule());
        if (said || keepsPromise() || !goesOn() || isLeftToWarnings()) {
            return "";
        }
        return isOfferedAnew() ? dispatched() : when(movesDeadline(), DEADLINE_CHANGED);
    }

    /** Returns what neighbours hear in place of a message about the visit or the price, which they may not read, or an empty string. */
    String toFollowers() {
        return when(
                rule() == ChangeRule.SCHEDULED || (isAboutPrice() && event.cause() != ChangeReason.QUOTE_UNANSWERED),
                isInterim(previous) && !(isAboutPrice() && after().waiting() != null)
                        ? ChangeRule.ACCEPTED.getReporterNotice()
                        : when(movesDeadline(), DEADLINE_CHANGED));
    }

    /** Returns the notices for the present assignee. */
    List<String> toAssignee() {
        if (isAboutPrice()) {
            return List.of();
        }
        String notice = ownNoticeToAssignee();
        boolean said = notice.isEmpty()
                ? rule() == ChangeRule.ACCEPTED
                : rule() != ChangeRule.ADDED_TO && rule() != ChangeRule.URGED;
        return Stream.of(notice, when(!said && goesOn() && movesDeadline(), "work-deadline-changed"))
                .filter(each -> !each.isEmpty() && after().assignee() != null)
                .toList();
    }

    private String ownNoticeToAssignee() {
        String notice = rule().getAssigneeNotice();
        return switch (rule()) {
            case RESTORED -> after().allows(ACCEPT) ? notice : "work-resumed";
            // A colleague resumes in private only to replace the hold with another.
            case RESUMED -> when(!isInterim(event) || event.actor().staff() == null, notice);
            case RELOCATED -> isOfferedAnew() ? AssigneePushes.OFFERED : when(movesPlace(), notice);
            case RECATEGORIZED -> when(after().status() == TicketStatus.DISPATCHED, AssigneePushes.OFFERED);
            case REMINDED -> when(after().status().isOpen(), notice);
            case ADDED_TO -> when(after().status().isOpen() && !continuesRun() && !isSilentJoin(), notice);
            case URGED -> when(event.cause() != ChangeReason.COMPLAINT || !continuesRun(), notice);
            default -> notice;
        };
    }

    private boolean isSilentJoin() {
        return event.action() == TicketAction.JOIN && event.note().isBlank();
    }

    /** People write sentence by sentence, and the assignee has few pushes. What matters for a visit is always pushed, and so is a question to somebody who has accepted. */
    private boolean continuesRun() {
        return Set.of(TicketAction.ADD, TicketAction.URGE, TicketAction.JOIN).contains(previous.action())
                && previous.actor().equals(event.actor())
                // The next words may take an answer to a quote back.
                && previous.cause() != ChangeReason.QUOTE_ACCEPTED
                && previous.cause() != ChangeReason.QUOTE_DECLINED
                && !previous.at().plus(Subject.GAP).isBefore(event.at())
                && !after().urgent()
                && after().appointment() == null
                && after().proposal() == null
                && before().parking().equals(after().parking())
                && !NUMBER.matcher(event.note()).find()
                && !(after().status() != TicketStatus.DISPATCHED && QuestionForms.isQuestion(event.note()));
    }

    /** Returns the notice for the assignee before the event, or an empty string. Only an acceptance releases them from the job. */
    String toFormerAssignee() {
        if (rule() == ChangeRule.REOPENING_UNDONE) {
            return AssigneePushes.WITHDRAWN;
        }
        boolean knows = before().status() == TicketStatus.WITHDRAWN || before().status() == TicketStatus.MERGED;
        return when(
                before().assignee() != null && changesAssignee() && !knows,
                after().allows(ACCEPT) ? AssigneePushes.PASSED_ON : AssigneePushes.TAKEN);
    }

    /** Returns the notice for the office's staff, or an empty string. */
    String toDispatchers() {
        if (after().assignee() != null) {
            boolean isNews = opensTicket(event)
                    || !before().allows(ACCEPT)
                    || rule() == ChangeRule.RELOCATED
                    || event.cause() == ChangeReason.DANGER;
            return when(isUnacceptedEmergency() && isNews, AssigneePushes.ALERTED);
        }
        if (rule() == ChangeRule.ADDED_TO || rule() == ChangeRule.URGED) {
            // 里面还有个孩子 must not wait until somebody has accepted the ticket.
            return when(isUnacceptedEmergency(), AssigneePushes.ADDED);
        }
        boolean asks = switch (rule().getDispatchers()) {
            case NEVER -> false;
            case IF_PRESSING -> after().countsElapsedTime() && after().allows(ACCEPT);
            case IF_UNASSIGNED -> true;
        };
        return when(asks, AssigneePushes.UNASSIGNED);
    }

    /** Returns the notice for everybody who was alerted to an emergency and may be hurrying there, or an empty string. */
    String toAlerted() {
        boolean unanswered = after().urgent() && (before().allows(ACCEPT) || isInterim(previous));
        return switch (rule()) {
            case ALARM_LOWERED -> AssigneePushes.NO_DANGER;
            case ACCEPTED -> when(unanswered && !isInterim(event), AssigneePushes.TAKEN);

            case RESOLVED, WITHDRAWN -> when(unanswered, AssigneePushes.WITHDRAWN);
            case MERGED -> when(unanswered, AssigneePushes.MERGED);
            default ->
                when(
                        after().urgent()
                                && isInterim(previous)
                                && (rule() == ChangeRule.SCHEDULED || event.cause() == ChangeReason.QUOTED),
                        AssigneePushes.TAKEN);
        };
    }

    boolean changesAssignee() {
        return !Objects.equals(before().assignee(), after().assignee());
    }

    /** Returns whether the event only prepares the next one, whose notices then name the assignee and the deadline. */
    static boolean isInterim(TicketEvent step) {
        return step.isPrivate() && (step.action() == ACCEPT || step.action() == TicketAction.RESUME);
    }

    /** The messages about a visit or a quote name the deadline themselves. */
    private boolean goesOn() {
        return before().status().isOpen()
                && after().status().isOpen()
                && !isInterim(event)
                && rule() != ChangeRule.SCHEDULED
                && (!isAboutPrice() || event.cause() == ChangeReason.QUOTE_UNANSWERED);
    }

    /** The reporters know the office and the hour. That a shift has begun is not worth one of WeChat's few messages. */
    private boolean keepsPromise() {
        return event.cause() == ChangeReason.ROUTED
                && before().assignment().isWithOfficeOf(after().assignment())
                && !movesDeadline();
    }

    private boolean isOfferedAnew() {
        return after().status() == TicketStatus.DISPATCHED
                && (changesAssignee()
                        || !before().allows(ACCEPT)
                        || !before().assignment().isWithOfficeOf(after().assignment()));
    }

    boolean movesDeadline() {
        // During a hold the time is for going on, and afterwards for finishing.
        return !Objects.equals(before().dueAt(), after().dueAt()) || rule() == ChangeRule.RESUMED;
    }

    private boolean movesPlace() {
        return !before().placeText().equals(after().placeText()) || !Objects.equals(before().place(), after().place());
    }

    private boolean isUnacceptedEmergency() {
        return after().urgent() && after().allows(ACCEPT);
    }

    /** While an emergency looks for somebody, WeChat's five messages are kept for {@link EmergencyWarnings} and the acceptance. */
    private boolean isLeftToWarnings() {
        boolean searching = isUnacceptedEmergency()
                && before().allows(ACCEPT)
                && (event.action() == TicketAction.DECLINE || event.actor().staff() == null);
        return EmergencyWarnings.covers(event) || (searching && rule() != ChangeRule.PLACE_RENAMED);
    }

    private String dispatched() {
        return after().assignee() == null ? "dispatched-to-office" : DISPATCHED;
    }

    private String reminder() {
        OnHold hold = after().waiting();
        return switch (after().status()) {
            case RESOLVED -> "survey-again";
            case CLOSED -> "still-fixed";
            default -> when(hold != null && hold.what() == OnHold.Reason.RESIDENT, "waiting-resident");
        };
    }

    private static String when(boolean applies, String notice) {
        return applies ? notice : "";
    }
}
