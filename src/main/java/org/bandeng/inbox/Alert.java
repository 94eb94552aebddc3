package org.bandeng.inbox;

/**
 * Something that must not wait until somebody looks: an emergency that nobody has accepted, or a resident who waits for a person.
 *
 * @param id changes when the same resident begins to wait again
 * @param path its page in the inbox
 * @param subject the number and the category of an emergency. It contains no personal data, because it leaves the inbox
 */
public record Alert(String id, boolean emergency, String path, String subject) {}
