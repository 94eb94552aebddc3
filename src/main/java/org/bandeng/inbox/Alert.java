package org.bandeng.inbox;

/**
 * An item that needs immediate attention: an emergency or a matter for today that nobody has accepted, or a resident who is waiting for staff.
 *
 * @param id changes when the same resident starts waiting again
 * @param passedOn whether the resident's words were only passed on
 * @param path the item's page in the inbox
 * @param subject the ticket number and category of a ticket. It contains no personal data because it is sent outside the
 *     inbox.
 */
public record Alert(String id, boolean emergency, boolean today, boolean passedOn, String path, String subject) {}
