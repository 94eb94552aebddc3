package org.bandeng.notification;

/**
 * A message that waits for a passive reply.
 *
 * @param text as the recipient will read it
 * @param asks whether a typed number would answer it
 * @param unasked whether it is an invitation or general news
 * @param byStaff whether a person wrote it
 */
public record HeldMessage(long id, String text, boolean asks, boolean unasked, boolean urgent, boolean byStaff) {}
