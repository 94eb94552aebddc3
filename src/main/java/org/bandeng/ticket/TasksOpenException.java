package org.bandeng.ticket;

/** Thrown when a ticket is resolved while it has open subtasks. */
public final class TasksOpenException extends RuntimeException {
    TasksOpenException(TicketNumber number, long open) {
        super("Ticket %s has %d tasks that are not done".formatted(number, open));
    }
}
