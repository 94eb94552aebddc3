package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.Label;

/** The sentences of a story that has come in one message. */
public record Sentences(Clause text) {

    /** The interpreter reads only so many letters. */
    private static final int READ = 120;

    /** Each sentence costs a run of the model. */
    private static final int MAX_INTRODUCTORY = 4;

    private static final int MAX_CLAUSES = 8;

    /** Returns them without the salutation and the introduction, which have no say in what the story is about. */
    public List<Clause> all() {
        List<Clause> written =
                Clauses.sentences(text.text()).stream().map(text::read).toList();
        int first = 0;
        while (first < Math.min(MAX_INTRODUCTORY, written.size() - 1) && isSalutation(written.get(first))) {
            first++;
        }
        return written.subList(first, written.size());
    }

    private static boolean isSalutation(Clause sentence) {
        return !sentence.statesFault() && sentence.probability(Label::isSalutation) >= Thresholds.LIKELY;
    }

    /** Returns whether more follows a salutation, although a model may take the whole text for one. */
    public boolean goBeyondSalutation() {
        return text.parts().stream().limit(MAX_CLAUSES).anyMatch(Clause::mayBeReport)
                || (!text.isChat() && !all().stream().allMatch(Sentences::isSalutation));
    }

    /** Returns the text of {@link #all}. */
    public String body() {
        return all().stream().map(Clause::text).collect(Collectors.joining());
    }

    /** Returns the last sentence of a long text, after its first, that plainly reports a fault. */
    public Optional<Clause.Problem> laterFault(Predicate<Clause> wanted) {
        return all().stream()
                .skip(1)
                .filter(each -> !text.isChat() && each.statesFault() && wanted.test(each))
                .filter(each -> each.isReport() && !each.isPastOrSupposed())
                .flatMap(each -> each.problem().stream())
                .filter(Clause.Problem::isConcrete)
                .reduce((earlier, later) -> later);
    }

    public Clause first() {
        return all().get(0);
    }

    public boolean areSeveral() {
        return Clauses.sentences(text.text()).size() > 1;
    }

    /** Returns the first of a long text's several sentences, if that is a report by itself. */
    public Optional<Clause> opening() {
        return !text.isChat() && areSeveral() ? Optional.of(first()).filter(Clause::mayBeReport) : Optional.empty();
    }

    /** Returns whether they are so long that their point may come after all that the models read. */
    public boolean isLetter() {
        return text.length() > READ && areSeveral();
    }
}
