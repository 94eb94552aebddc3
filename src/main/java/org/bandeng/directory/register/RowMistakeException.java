package org.bandeng.directory.register;

import java.util.function.BiConsumer;

/** A row names no single flat. The message has nothing of the row, because a cell may hold an ID number. */
final class RowMistakeException extends RuntimeException {

    private final Findings.Kind kind;
    private final String words;

    RowMistakeException(Findings.Kind kind, String words) {
        super(kind.code(), null, false, false);
        this.kind = kind;
        this.words = words;
    }

    static void require(boolean rule, Findings.Kind kind, String words) {
        if (!rule) {
            throw new RowMistakeException(kind, words);
        }
    }

    void reportTo(BiConsumer<Findings.Kind, String> findings) {
        findings.accept(kind, words);
    }
}
