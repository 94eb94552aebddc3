package org.bandeng.directory.importer;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a directory file cannot be imported. It holds all errors found. */
public final class DirectoryMistakesException extends RuntimeException {

    private final transient List<DirectoryMistake> mistakes;

    public DirectoryMistakesException(List<DirectoryMistake> mistakes) {
        super(mistakes.stream().map(DirectoryMistake::toString).collect(Collectors.joining("\n")));
        this.mistakes = List.copyOf(mistakes);
    }

    public List<DirectoryMistake> mistakes() {
        return mistakes;
    }
}
