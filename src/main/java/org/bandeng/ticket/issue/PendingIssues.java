package org.bandeng.ticket.issue;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The issues that the tickets of one batch have joined, before they are stored. Each ticket sees the decisions before its own. */
final class PendingIssues {

    /** By ticket, in the order of the decisions. */
    private final Map<Long, List<Long>> joined = new LinkedHashMap<>();

    /** Puts a ticket into the first of the issues, and merges the others into that. */
    void add(long ticket, List<Long> issues) {
        joined.put(ticket, issues);
    }

    List<Long> tickets() {
        return List.copyOf(joined.keySet());
    }

    /** Returns the issue that a ticket of the batch has joined, before any later merge. */
    long chosenFor(long ticket) {
        return Objects.requireNonNull(joined.get(ticket)).get(0);
    }

    /** Returns a ticket's issue after the merges so far. A ticket without a stored issue must be of the batch. */
    long currentIssue(long ticket, @Nullable Long stored) {
        long issue = stored == null ? chosenFor(ticket) : stored;
        for (List<Long> merged : joined.values()) {
            issue = merged.contains(issue) ? merged.get(0) : issue;
        }
        return issue;
    }

    /** Returns the merges that some tickets have caused, in order. Each begins with the issue that remains. */
    List<List<Long>> mergesBy(Collection<Long> tickets) {
        return joined.entrySet().stream()
                .filter(each ->
                        tickets.contains(each.getKey()) && each.getValue().size() > 1)
                .map(Map.Entry::getValue)
                .toList();
    }
}
