package org.bandeng.nlu.danger;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;

/**
 * What the messages about one emergency say together.
 *
 * @param hazards all that were named, the one whose card holds first; empty while the danger is unclear
 * @param called whether the rescuers for that danger were called
 * @param ambulanceCalled whether an ambulance was called, which is not enough for a fire or an attacker
 * @param evidence what the words of all messages point to
 * @param unexplained the words so far while they name no hazard, because the next may complete them: 电梯坏了, then 里面有人
 */
public record Triage(
        List<Hazard> hazards,
        Casualty casualty,
        boolean called,
        boolean ambulanceCalled,
        Set<CardEvidence> evidence,
        List<String> unexplained) {

    public static final Triage NONE = new Triage(List.of(), Casualty.NONE, false, false, Set.of(), List.of());

    /** More messages would dilute the last one. */
    private static final int READ_TOGETHER = 3;

    /** The detector has learned from first messages, and finds danger in many a later remark. From this probability of no danger it is overruled. */
    private static final double MERE_REMARK = 0.5;

    private static final double CLEAR = 0.9;

    /** Who is hurt or unwell, or is the one in danger. */
    public enum Casualty {
        NONE,
        WRITER,
        OTHER
    }

    public static Triage of(String words, TextAnalyses analyses) {
        return NONE.after(words, analyses);
    }

    /** Returns whether words tell of despair or a threat, even if another card holds, as for somebody who has stopped breathing. */
    public static boolean isPersonal(String words, TextAnalyses analyses) {
        return of(words, analyses).isPersonal()
                || Findings.in(words, analyses).kinds().stream().anyMatch(FirstHazard.PERSONAL::contains);
    }

    /** Adds what a further message says. */
    public Triage after(String words, TextAnalyses analyses) {
        if (words.isBlank()) {
            return this;
        }
        if (PlainText.isForeign(words) && EnglishSigns.in(words).isPresent()) {
            return afterEnglish(words);
        }
        List<String> recent = Stream.concat(
                        unexplained.stream().skip(unexplained.size() < READ_TOGETHER ? 0 : 1), Stream.of(words))
                .distinct()
                .toList();
        Findings message = Findings.in(words, analyses);
        Findings together = unexplained.isEmpty() || namesScene(message)
                ? message
                : Findings.in(String.join("，", recent), analyses);
        List<Hazard> named = HazardRules.apply(hazards.isEmpty() ? first(message, together) : hazards, together);
        Casualty hurt = casualtyAfter(named, together);
        Set<CardEvidence> allWords = CardEvidence.union(evidence, together.evidence());
        List<Hazard> all = HazardCombinations.apply(hazard(), named, allWords, hurt != Casualty.NONE);
        Hazard leading = all.isEmpty() ? Hazard.GENERAL : all.get(0);
        return new Triage(
                all,
                hurt,
                RescueCalls.isStatedFor(leading, words) || (isCalledFor(leading) && !RescueCalls.isStillNeeded(words)),
                RescueCalls.isStatedOnlyForAmbulance(words) || (ambulanceCalled && !RescueCalls.isStillNeeded(words)),
                allWords,
                all.isEmpty() ? recent : List.of());
    }

    /** Adds an English message, which the models cannot read. A word list gives the hazards, and the order in which they lead. */
    public Triage afterEnglish(String words) {
        List<Hazard> named = new ArrayList<>(hazards);
        for (Hazard each : EnglishSigns.allIn(words)) {
            named.add(named.isEmpty() || EnglishSigns.outranks(each, named.get(0)) ? 0 : named.size(), each);
        }
        if (named.isEmpty()) {
            return this;
        }
        Casualty hurt = named.stream()
                .map(this::casualtyOf)
                .filter(each -> each != Casualty.NONE)
                .findFirst()
                .orElse(casualty);
        Set<CardEvidence> allWords = CardEvidence.union(evidence, CardEvidence.in(words));
        List<Hazard> all = HazardCombinations.apply(hazard(), named, allWords, hurt != Casualty.NONE);
        return new Triage(all, hurt, isCalledFor(all.get(0)), ambulanceCalled, allWords, List.of());
    }

    /** Such a message needs no earlier words, and an earlier report of a broken lift must not outrank its fire. */
    private static boolean namesScene(Findings message) {
        return FirstHazard.in(message).stream()
                .anyMatch(hazard -> !hazard.isMedical() && message.overall(List.of(hazard.code())) >= CLEAR);
    }

    private List<Hazard> first(Findings message, Findings together) {
        return Stream.of(together, message)
                .filter(each -> unexplained.isEmpty() || each.overall(List.of(TriageModel.NONE)) < MERE_REMARK)
                .map(FirstHazard::in)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Casualty casualtyAfter(List<Hazard> all, Findings message) {
        if (casualty == Casualty.OTHER || all.contains(Hazard.CARDIAC_ARREST)) {
            return Casualty.OTHER;
        }
        if (casualty == Casualty.WRITER) {
            // Somebody in despair tells of other people's illness and death.
            return !isSelfHarm() && message.tellsOfAnotherCasualty() ? Casualty.OTHER : casualty;
        }
        boolean witness = all.contains(Hazard.HEIGHT) || all.contains(Hazard.MISSING);
        if (witness && all.stream().anyMatch(Hazard::isMedical)) {
            return Casualty.OTHER;
        }
        boolean hurt = all.stream().anyMatch(each -> each.isMedical() || each.isSelfHarm());
        return hurt || message.tellsOfCasualty() ? message.casualty() : Casualty.NONE;
    }

    private boolean isCalledFor(Hazard leading) {
        if (!called || leading == hazard()) {
            return called;
        }
        return hazards.isEmpty()
                ? unexplained.stream().anyMatch(words -> RescueCalls.isStatedFor(leading, words))
                : RescueCalls.needSameRescuers(hazard(), leading);
    }

    /** If the words have named no hazard, takes that of a detector's kind, provided that they point to it. */
    public Triage orKind(String kind) {
        if (!hazards.isEmpty() || Hazard.usualFor(kind).isEmpty()) {
            return this;
        }
        List<Hazard> found =
                FirstHazard.in(Findings.in(String.join("，", unexplained), new TextAnalyses()), List.of(kind));
        return found.isEmpty()
                ? this
                : new Triage(
                        found,
                        casualtyOf(found.get(0)),
                        isCalledFor(found.get(0)),
                        ambulanceCalled,
                        evidence,
                        List.of());
    }

    private Casualty casualtyOf(Hazard leading) {
        if (casualty == Casualty.NONE && leading.isSelfHarm()) {
            return Casualty.WRITER;
        }
        return casualty == Casualty.NONE && leading.isMedical() ? Casualty.OTHER : casualty;
    }

    public Hazard hazard() {
        return hazards.isEmpty() ? Hazard.GENERAL : hazards.get(0);
    }

    /** Returns whether somebody is in despair or under threat, which neighbours must not learn. */
    public boolean isPersonal() {
        return isSelfHarm() || hazards.contains(Hazard.VIOLENCE) || hazards.contains(Hazard.HEIGHT);
    }

    /** Returns whether somebody is hurt, unwell or missing, or something may still fall. No card lets the reporter lower such an alarm. */
    public boolean needsStaff() {
        return casualty != Casualty.NONE
                || Stream.of(Hazard.MISSING, Hazard.COLLAPSE, Hazard.HEIGHT).anyMatch(hazards::contains)
                || Stream.of(CardEvidence.PERSON_MISSING, CardEvidence.MAY_FALL).anyMatch(evidence::contains);
    }

    /** Returns whether somebody may harm themselves, or has done so. */
    public boolean isSelfHarm() {
        return hazards.stream().anyMatch(Hazard::isSelfHarm);
    }

    /** Leaves out the resident's words, which must not reach a log. */
    @Override
    public String toString() {
        return hazards + " " + casualty + (called ? " called" : "");
    }
}
