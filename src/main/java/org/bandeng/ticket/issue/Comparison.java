package org.bandeng.ticket.issue;

import java.util.List;
import java.util.Set;
import org.bandeng.nlu.TextVectorizer;

/** The current settings for comparing tickets, provided by the published dialogs. */
public interface Comparison {

    TextVectorizer vectorizer();

    /** Returns whether such a problem affects a whole compound, like a power cut, rather than one place. */
    boolean affectsCompound(String category, String words);

    /** Returns the standard names of the things that a report is about; empty if its script lists none of them. */
    Set<String> subjects(String category, String words);

    /** Returns the things of any script that a report names, and then the keywords of its own script that it has. */
    List<String> terms(String category, String words);
}
