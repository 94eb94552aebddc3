package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A deadline is the time limit of the ticket's level, or four hours after the agreed visit if that is later. The limit may start anew
 * when the ticket is dispatched, and a hold for the resident or for parts does not count.
 */
final class DeadlinesFollowTheRules implements Invariant {

    /** As in the shipped {@code routing.yaml}. */
    private static final Map<String, Integer> HOURS =
            Map.of("building", 14, "compound", 14, "community", 28, "street", 35);

    private static final int URGENT_HOURS = 4;
    private static final int TODAY_HOURS = 12;
    private static final int BLOCKED_CAR_MINUTES = 180;
    private static final int WORKING_DAY_MINUTES = 390;
    private static final int HOURS_AFTER_VISIT = 4;
    private static final String RESTARTS =
            "open|dispatch|decline|escalate|overdue|reopen|restore|unmerge|relocate|recategorize|prioritize";

    /** The ends of the time limit that fit all deadlines so far. A late visit can hide which of them it is. */
    private final Map<Long, Set<LocalDateTime>> limits = new HashMap<>();

    private final Map<Long, LocalDateTime> pausedSince = new HashMap<>();

    private final Set<Long> pausedWithVisit = new HashSet<>();

    /** The tickets that became matters for today after their visit was agreed. That visit gives no more time. */
    private final Set<Long> raised = new HashSet<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (TicketState ticket : outcome.tickets()) {
            if (!ticket.isOpen()) {
                continue;
            }
            if (!outcome.eventsOf(ticket).isEmpty() || !ticket.equals(outcome.former(ticket))) {
                checkDeadline(ticket, outcome, violations);
            }
            if (outcome.timePasses()
                    && !outcome.events().isEmpty()
                    && !ticket.due().isAfter(outcome.now())) {
                violations.accept(outcome.violation("a deadline passes and nothing happens", ticket, ticket));
            }
        }
    }

    private void checkDeadline(TicketState ticket, Outcome outcome, Consumer<Violation> violations) {
        if (!ticket.today() || outcome.had(ticket, "schedule/visit-agreed")) {
            raised.remove(ticket.id());
        } else if (!outcome.former(ticket).today()) {
            raised.add(ticket.id());
        }
        Set<LocalDateTime> possible = possibleLimits(ticket, outcome);
        Set<LocalDateTime> fitting = possible.stream()
                .filter(limit -> deadline(limit, ticket).equals(ticket.deadline()))
                .collect(Collectors.toSet());
        if (fitting.isEmpty()) {
            violations.accept(outcome.violation(
                    "the deadline does not follow from the rules",
                    ticket,
                    "the limit ends " + possible + ", " + ticket));
            fitting.addAll(possible);
            fitting.add(ticket.deadline());
        }
        limits.put(ticket.id(), fitting);
        if (ticket.isWorkedOn() && !ticket.due().equals(ticket.deadline())) {
            violations.accept(outcome.violation("the timer is not set to the deadline", ticket, ticket));
        }
    }

    private Set<LocalDateTime> possibleLimits(TicketState ticket, Outcome outcome) {
        LocalDateTime now = outcome.now();
        Predicate<LocalDateTime> counts = countedTime(ticket, outcome.town());
        Set<LocalDateTime> possible = new HashSet<>(limits.getOrDefault(ticket.id(), Set.of()));
        boolean paused = List.of("resident", "parts").contains(ticket.waitsFor());
        if (paused) {
            pausedSince.putIfAbsent(ticket.id(), now);
            if (ticket.visit() != null) {
                pausedWithVisit.add(ticket.id());
            }
        } else {
            LocalDateTime since = pausedSince.remove(ticket.id());
            if (since != null && outcome.had(ticket, "resume")) {
                possible = possible.stream()
                        .map(limit -> end(now, minutesLeft(since, limit, ticket, counts), ticket, counts))
                        .collect(Collectors.toCollection(HashSet::new));
            }
            pausedWithVisit.remove(ticket.id());
        }
        if (outcome.had(ticket, "dispatch/carried-on")) {
            possible.addAll(limits.getOrDefault(outcome.subject(), Set.of()));
            outcome.before().values().stream()
                    .filter(shared -> shared.followers().contains(ticket.reporter()))
                    .map(TicketState::deadline)
                    .filter(Objects::nonNull)
                    .forEach(possible::add);
        }
        // Time may pass in the same step after a ticket is opened.
        if (outcome.had(ticket, "open")) {
            possible.add(end(ticket.opened(), limitMinutes(ticket, ticket.level()), ticket, counts));
        }
        if (outcome.had(ticket, RESTARTS)) {
            possible.add(end(now, limitMinutes(ticket, levelOfLimit(ticket, outcome)), ticket, counts));
        }
        // A limit that has passed behind a visit would escalate the ticket at once, so some time is left to agree on
        // another.
        boolean overridden = ticket.visitEnd() != null
                && ticket.today()
                && !outcome.former(ticket).today();
        if ((overridden
                        || !Objects.equals(
                                ticket.visitEnd(), outcome.former(ticket).visitEnd()))
                && possible.stream().anyMatch(limit -> !limit.isAfter(now))) {
            possible.add(end(now, HOURS_AFTER_VISIT * 60L, ticket, counts));
        }
        return possible;
    }

    /** A repair that returns to its repairer keeps their limit, although the community oversees it. */
    private static String levelOfLimit(TicketState ticket, Outcome outcome) {
        TicketState former = outcome.former(ticket);
        boolean returned = outcome.had(ticket, "reopen")
                && former.level().equals("compound")
                && ticket.assigneeId() == former.assigneeId();
        return returned ? former.level() : ticket.level();
    }

    private static Predicate<LocalDateTime> countedTime(TicketState ticket, Town town) {
        return time -> ticket.urgent() || (ticket.today() ? town.isStaffed(ticket, time) : OfficeHours.isOpen(time));
    }

    private static int limitMinutes(TicketState ticket, String level) {
        int usual = ticket.category().equals("policy-question") ? WORKING_DAY_MINUTES : HOURS.get(level) * 60;
        int today = ticket.category().equals("parking") ? BLOCKED_CAR_MINUTES : TODAY_HOURS * 60;
        return ticket.urgent() ? URGENT_HOURS * 60 : ticket.today() ? today : usual;
    }

    /** The limit of a matter for today runs by the clock, but ends while somebody works and leaves them up to four hours. */
    private static LocalDateTime end(
            LocalDateTime now, long minutes, TicketState ticket, Predicate<LocalDateTime> counts) {
        long worked = ticket.today()
                ? Math.max(
                        Math.min(minutes, HOURS_AFTER_VISIT * 60L),
                        OfficeHours.minutesBetween(now, now.plusMinutes(minutes), counts))
                : minutes;
        return OfficeHours.after(now, worked, counts);
    }

    private long minutesLeft(
            LocalDateTime since, LocalDateTime limit, TicketState ticket, Predicate<LocalDateTime> counts) {
        return (ticket.visit() != null || pausedWithVisit.contains(ticket.id())) && !limit.isAfter(since)
                ? HOURS_AFTER_VISIT * 60L
                : OfficeHours.minutesBetween(since, limit, counts);
    }

    private LocalDateTime deadline(LocalDateTime limit, TicketState ticket) {
        if (ticket.visitEnd() == null || ticket.urgent() || raised.contains(ticket.id())) {
            return limit;
        }
        LocalDateTime afterVisit = ticket.visitEnd().plusHours(HOURS_AFTER_VISIT);
        return afterVisit.isAfter(limit) ? afterVisit : limit;
    }
}
