package org.bandeng.community;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Counts each staff member's open tickets in memory. Recording a ticket twice counts it once. */
@Component
public class Workload {

    private final Map<Long, StaffId> assignees = new HashMap<>();
    private final Map<StaffId, Integer> counts = new HashMap<>();
    private final Map<StaffId, Integer> opening = new HashMap<>();
    private final Map<Long, Optional<StaffId>> sinceReload = new HashMap<>();

    public synchronized int of(StaffId staff) {
        return counts.getOrDefault(staff, 0) + opening.getOrDefault(staff, 0);
    }

    /** Moves those who have reached a limit to the end, the busiest last. The others keep their order. */
    public synchronized List<StaffId> busyLast(List<StaffId> staff, int limit) {
        return staff.stream()
                .sorted(Comparator.comparingInt(each -> of(each) < limit ? 0 : of(each)))
                .toList();
    }

    /** Records who has a ticket; null if it has ended or nobody has it. */
    public synchronized void put(long ticket, @Nullable StaffId assignee) {
        sinceReload.put(ticket, Optional.ofNullable(assignee));
        count(ticket, assignee);
    }

    /** Counts a new ticket from the choice of its assignee until it has an id. */
    public <T> Mono<T> whileOpening(@Nullable StaffId assignee, Mono<T> ticket) {
        return assignee == null
                ? ticket
                : Mono.using(() -> reserve(assignee, 1), held -> ticket, held -> reserve(assignee, -1), false);
    }

    private synchronized int reserve(StaffId assignee, int tickets) {
        return opening.merge(assignee, tickets, Integer::sum);
    }

    /** Replaces everything with the stored assignees by ticket. What is recorded while they load stays. */
    public Mono<Void> reload(Mono<Map<Long, StaffId>> stored) {
        return Mono.fromRunnable(this::startReload)
                .then(stored)
                .doOnNext(this::replace)
                .then();
    }

    private synchronized void startReload() {
        sinceReload.clear();
    }

    private synchronized void replace(Map<Long, StaffId> stored) {
        assignees.clear();
        counts.clear();
        stored.forEach(this::count);
        sinceReload.forEach((ticket, assignee) -> count(ticket, assignee.orElse(null)));
    }

    private void count(long ticket, @Nullable StaffId assignee) {
        StaffId former = assignees.remove(ticket);
        if (former != null) {
            counts.merge(former, -1, Integer::sum);
        }
        if (assignee != null) {
            assignees.put(ticket, assignee);
            counts.merge(assignee, 1, Integer::sum);
        }
    }
}
