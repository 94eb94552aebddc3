package org.bandeng.yaml;

import java.util.List;
import java.util.stream.Collectors;

/** Reports invalid files. The message lists one problem per line. */
public final class ProblemsException extends RuntimeException {

    private final transient List<Problem> problems;

    public ProblemsException(List<Problem> problems) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    public List<Problem> problems() {
        return problems;
    }
}
