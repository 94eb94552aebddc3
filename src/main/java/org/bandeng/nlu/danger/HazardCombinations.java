package org.bandeng.nlu.danger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Corrects the hazards where each card is right alone, but wrong beside another. No model takes part, so it holds for English too. */
final class HazardCombinations {

    private static final Set<String> FUMES = Set.of("fire", "gas");

    /** Their cards would have a wound pressed, or say nothing of the blood. */
    private static final Set<Hazard> UNSPECIFIC = Set.of(Hazard.ILLNESS, Hazard.WOUND);

    private HazardCombinations() {}

    /**
     * Returns the hazards, the leading one first.
     *
     * @param earlier the hazard that led before the message
     */
    static List<Hazard> apply(Hazard earlier, List<Hazard> hazards, Set<CardEvidence> words, boolean hurt) {
        List<Hazard> all = new ArrayList<>(hazards);
        if (isSmokeInLift(earlier, all, words)) {
            all.removeIf(each -> each == Hazard.LIFT || FUMES.contains(each.kind()));
            all.add(0, Hazard.SMOKE_IN_LIFT);
        }
        if (words.containsAll(Set.of(CardEvidence.PREGNANCY, CardEvidence.BLEEDING))
                && !words.contains(CardEvidence.CUT)) {
            all.replaceAll(each -> UNSPECIFIC.contains(each) ? Hazard.MATERNAL_BLEEDING : each);
        }
        if (hurt && all.contains(Hazard.FLOOD)) {
            putPersonFirst(all, words);
        }
        return all.stream().distinct().toList();
    }

    /** A lift that has stopped in a burning building may be empty, and somebody trapped in a flat may only plan to take it. */
    private static boolean isSmokeInLift(Hazard earlier, List<Hazard> all, Set<CardEvidence> words) {
        if (all.stream().map(Hazard::kind).noneMatch(FUMES::contains)) {
            return all.contains(Hazard.LIFT) && words.contains(CardEvidence.SMOKE);
        }
        boolean shutIn =
                all.contains(Hazard.LIFT) || (earlier == Hazard.GENERAL && all.contains(Hazard.TRAPPED_BY_FIRE));
        return earlier == Hazard.LIFT
                || earlier == Hazard.SMOKE_IN_LIFT
                || (shutIn && words.contains(CardEvidence.IN_LIFT));
    }

    /** A burst pipe mostly harms property. A flood from outside can drown the helper, and keeps its lead. */
    private static void putPersonFirst(List<Hazard> all, Set<CardEvidence> words) {
        if (words.contains(CardEvidence.HOT_WATER) && all.stream().noneMatch(Hazard::isMedical)) {
            all.add(Hazard.BURN);
        }
        if (!Collections.disjoint(words, Set.of(CardEvidence.PIPE, CardEvidence.HOT_WATER))
                && all.stream().anyMatch(Hazard::isMedical)) {
            all.remove(Hazard.FLOOD);
            all.add(Hazard.FLOOD);
        }
    }
}
