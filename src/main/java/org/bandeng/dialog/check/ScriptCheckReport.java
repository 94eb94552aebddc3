package org.bandeng.dialog.check;

import java.util.List;
import org.bandeng.yaml.Problem;

/**
 * The result of checking scripts.
 *
 * @param problems errors that must be fixed before publishing
 * @param notes warnings that do not block publishing
 * @param explored the exploration statistics of each script
 */
public record ScriptCheckReport(List<Problem> problems, List<Problem> notes, List<Explored> explored) {
    public ScriptCheckReport {
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
        explored = List.copyOf(explored);
    }

    /**
     * How far one script was explored.
     *
     * @param states the number of distinct conversation states
     * @param turns the number of turns simulated
     * @param longest the longest reply of a turn, in bytes
     * @param whole whether every state was explored
     */
    public record Explored(String dialog, int states, int turns, int longest, boolean whole) {}

    /** Whether the scripts may be published. */
    public boolean isFine() {
        return problems.isEmpty();
    }
}
