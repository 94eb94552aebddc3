package org.bandeng.knowledge;

import java.util.regex.Pattern;
import lombok.With;
import org.bandeng.community.Owner;

/**
 * An answer and the name of its source, both for the resident to read.
 *
 * @param generated whether a language model has worded it
 * @param partial whether the model could answer only some of the questions, so that staff must see to the rest
 */
public record FoundAnswer(
        String text,
        @With String source,
        boolean generated,
        @With Owner owner,
        @With boolean partial) {

    /** What a script gets if nothing was found. */
    public static final FoundAnswer NONE = new FoundAnswer("", "");

    /** Says that the documents cover a question but give no sure answer, as when a model states what its sources do not. */
    public static final FoundAnswer REJECTED = new FoundAnswer("", "", true);

    /** Says that an owner's documents have a price which may be the one asked for. A further owner's price must not be given then. */
    public static final FoundAnswer UNSURE_PRICE = new FoundAnswer("", "?");

    private static final Pattern PRICE = Pattern.compile("(?<!单)元|免费|不[收要花][费钱]");

    public FoundAnswer(String text, String source) {
        this(text, source, false);
    }

    public FoundAnswer(String text, String source, boolean generated) {
        this(text, source, generated, Owner.EVERYBODY);
    }

    public FoundAnswer(String text, String source, boolean generated, Owner owner) {
        this(text, source, generated, owner, false);
    }

    public static boolean statesPrice(String text) {
        return PRICE.matcher(text).find();
    }

    public boolean isUnsurePrice() {
        return equals(UNSURE_PRICE.withOwner(owner));
    }

    public boolean isRejected() {
        return generated && text.isEmpty();
    }
}
