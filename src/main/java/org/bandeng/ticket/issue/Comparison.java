package org.bandeng.ticket.issue;

import org.bandeng.nlu.TextVectorizer;

/** How tickets are compared at this moment; the dialogs know. */
public interface Comparison {

    TextVectorizer vectorizer();

    /** Whether one cause of such a matter is felt all over a compound, as of a power cut; else it is at one place. */
    boolean spreads(String category, String words);
}
