package org.bandeng.dialog;

/**
 * One of several places or tickets that a resident may mean.
 *
 * @param value the id, or empty if only the resident's text is known
 * @param name the display name
 */
public record Candidate(String value, String name) {
    public Answer answer() {
        return new Answer(value, name);
    }
}
