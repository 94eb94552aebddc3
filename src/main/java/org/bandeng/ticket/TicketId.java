package org.bandeng.ticket;

/** The internal id of a ticket. Residents see its {@link TicketNumber}. */
public record TicketId(long value) {}
