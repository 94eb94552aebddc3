package org.bandeng.conversation.emergency;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Cuts advice to what a frightened person reads. The rescuers' dispatcher says the rest. Pure.
 *
 * @param scene the warning with which first aid begins; may be empty
 * @param length counts the characters of an opening and its further texts, as they would be sent
 */
record AdviceLimit(String scene, ToIntFunction<List<String>> length) {

    /** Only the shortest opening and the one step that matters most may exceed this many characters. */
    private static final int LONGEST = 120;

    /**
     * Returns the opening, followed by as much of the further texts as fits.
     *
     * @param openings the choices, the fullest first
     * @param further the most vital first
     */
    List<String> fit(List<String> openings, List<String> further) {
        List<String> kept = new ArrayList<>(List.of(openings.get(openings.size() - 1)));
        for (String text : further) {
            kept.add(shortened(text, 1));
            if (kept.size() > 2 && length.applyAsInt(kept) > LONGEST) {
                kept.remove(kept.size() - 1);
                break;
            }
        }
        for (int at = 1; at < kept.size(); at++) {
            extend(kept, at, cuts(further.get(at - 1)));
        }
        extend(kept, 0, openings);
        return kept;
    }

    /** The same for an opening that is kept whole, unless it crowds out a further text. */
    List<String> fitOrElse(String opening, String shorter, List<String> further) {
        List<String> whole = fit(List.of(opening), further);
        List<String> other = fit(List.of(shorter), further);
        return length.applyAsInt(whole) <= LONGEST && whole.size() >= other.size() ? whole : other;
    }

    /** The same for an opening that matters more than any further text. */
    List<String> fitBeside(String opening, List<String> further) {
        List<String> kept = fit(List.of(opening), further);
        return length.applyAsInt(kept) <= LONGEST ? kept : List.of(opening);
    }

    /** Returns the text and its ever shorter forms, down to one sentence of advice. */
    List<String> cuts(String text) {
        List<String> cuts = new ArrayList<>();
        for (int sentences = count(text); sentences > 0; sentences--) {
            cuts.add(shortened(text, sentences));
        }
        return cuts;
    }

    private void extend(List<String> kept, int at, List<String> choices) {
        for (String choice : choices) {
            kept.set(at, choice);
            if (length.applyAsInt(kept) <= LONGEST) {
                return;
            }
        }
    }

    private String shortened(String text, int sentences) {
        return CardText.shortened(text, sentences + (text.contains(scene) ? count(scene) : 0));
    }

    private static int count(String text) {
        return text.isEmpty() ? 0 : (int) CardText.sentences(text).count();
    }
}
