package org.bandeng.ticket;

import org.bandeng.data.ValidationException;

/** Thrown when a ticket is resolved while it has open subtasks. */
public final class TasksOpenException extends ValidationException {
    TasksOpenException(TicketNumber number, long open) {
        super("tasks", "Ticket %s has %d tasks that are not done".formatted(number, open), null);
    }
}
