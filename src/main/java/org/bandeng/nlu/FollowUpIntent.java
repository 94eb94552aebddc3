package org.bandeng.nlu;

/** The intent of a message that follows a report within minutes. */
public enum FollowUpIntent {
    /** Says more about the same problem: where exactly, what it causes, what is fine, when to come. */
    DETAIL,
    /** Asks something that only the ticket's assignee can answer: 这个收费吗. */
    JOB_QUESTION,
    /** Asks when somebody comes, or asks for speed. */
    URGE,
    /** Reports another problem. */
    REPORT,
    /** Asks something that has nothing to do with the report. */
    QUESTION
}
