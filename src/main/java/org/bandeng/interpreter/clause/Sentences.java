package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import org.bandeng.chinese.Clauses;

/** The sentences of a story that has come in one message. */
public record Sentences(Clause text) {

    /** The interpreter reads only so many letters. */
    private static final int READ = 120;

    public List<Clause> all() {
        return Clauses.sentences(text.text()).stream().map(text::read).toList();
    }

    public Clause first() {
        return all().get(0);
    }

    public boolean areSeveral() {
        return all().size() > 1;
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
