package org.bandeng.dialog;

import java.util.List;

/**
 * A message of the bot. Its variants rotate so that replies sound less mechanical.
 *
 * @param variants at least one
 */
public record Prompt(List<Template> variants) {
    public Prompt {
        variants = List.copyOf(variants);
    }

    /** Creates a prompt with a single variant. */
    public static Prompt of(String text) {
        return new Prompt(List.of(new Template(text)));
    }

    boolean isEmpty() {
        return variants.stream().allMatch(wording -> wording.text().isEmpty());
    }

    /** Returns the variant for a turn. */
    Template variantFor(int turn) {
        return variants.get(Math.floorMod(turn, variants.size()));
    }
}
