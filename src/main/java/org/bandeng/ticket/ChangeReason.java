package org.bandeng.ticket;

import org.bandeng.data.Coded;

/** The reason for a ticket change, such as reassignment, escalation or reopening. */
public enum ChangeReason implements Coded {
    /** A rule in {@code routing.yaml} matched. */
    ROUTED,
    /** No rule matched, so a dispatcher decides. */
    NO_RULE,
    /** Nobody accepted it in time. */
    NOT_ACCEPTED,
    /** The alert about an emergency did not reach the assignee. */
    UNREACHED,
    /** The assignee declined the ticket. */
    DECLINED,
    /** The assignee no longer works here. */
    LEFT,
    /** The role or the area of the assignee has changed. */
    RIGHTS_CHANGED,
    /** The company of its estate or of its assignee has changed. */
    COMPANY_CHANGED,
    /** The assignee has gone on leave. */
    AWAY,
    /** It was not resolved in time. */
    NOT_RESOLVED,
    /** Nobody of this level is on duty. */
    NOBODY_ON_DUTY,
    /** A person made the change and gave the reason in the note. */
    BY_HAND,
    /** Staff have resolved it together with others, without opening it. */
    IN_BULK,
    /** Staff have found that the ticket is no request. */
    DISCARDED,
    /** A person undid their last action. */
    UNDONE,
    /** The reporter of the ticket that its residents followed has withdrawn or changed it. */
    CARRIED_ON,
    /** A follower has withdrawn their own report. */
    UNFOLLOWED,
    /** The words are a comment on a rating. */
    RATED,
    /** A resident gave a low rating. */
    LOW_MARK,
    /** A resident says that it is not fixed. */
    NOT_FIXED,
    /** The opening hours or the holidays changed, which moved the deadlines. */
    CALENDAR_CHANGED,
    /** Its place was renamed or merged in the directory. */
    PLACE_RENAMED,
    /** It must be dealt with today. */
    TODAY,
    /** It may wait for working hours after all. */
    NOT_TODAY,
    /** The reporter says that the problem has become a danger. */
    DANGER,
    /** The reporter of an emergency says that nobody is in danger. */
    NO_DANGER,
    /** A resident complains about how it is handled. */
    COMPLAINT,
    /** The assignee writes to the resident. */
    MESSAGE,
    /** A resident has corrected their rating, or taken it back. */
    MARK_CORRECTED,
    /** One side has named a time for the visit. */
    VISIT_PROPOSED,
    /** Both sides agree on the time. */
    VISIT_AGREED,
    /** The other side cannot make the proposed time. */
    VISIT_DECLINED,
    /** One side has named the agreed time again. */
    VISIT_KEPT,
    /** One side has called the visit off. */
    VISIT_CANCELLED,
    /** An outside party was given a link. */
    REFERRED,
    /** An outside party has answered. */
    REFERRAL_ANSWERED,
    /** An outside party reports the work done. */
    REFERRAL_DONE,
    /** The link of an outside party was withdrawn. */
    REFERRAL_WITHDRAWN,
    /** The assignee has named a price. A reminder of that quote has this cause too. */
    QUOTED,
    QUOTE_ACCEPTED,
    QUOTE_DECLINED,
    /** The hold for a quote ended without an answer, which is no consent. */
    QUOTE_UNANSWERED,
    /** A payment was recorded or corrected. */
    PAID,
    /** Somebody who had the ticket before says that the work is done. */
    REPORTED_DONE,
    /** The hold expired. */
    WAITED_LONG_ENOUGH,
    /** The ticket was on hold for a resident, who has now answered. */
    ANSWERED,
    /** Enough reporters confirmed the fix. */
    CONFIRMED,
    /** No reporter answered. */
    NO_ANSWER;

    /** Returns whether it is about money, of which only the reporter and the assignee hear. */
    public boolean isAboutPrice() {
        return switch (this) {
            case QUOTED, QUOTE_ACCEPTED, QUOTE_DECLINED, QUOTE_UNANSWERED, PAID -> true;
            default -> false;
        };
    }
}
