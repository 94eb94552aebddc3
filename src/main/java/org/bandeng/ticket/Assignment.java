package org.bandeng.ticket;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import lombok.With;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * The office and person responsible for a ticket, and its deadlines.
 *
 * @param office the name that the responsible office had then; never blank
 * @param assignee the person who has the ticket or is asked to accept it; null if there is none
 * @param remindAt the time of the reminder; null if none is planned or it was already sent
 * @param dueAt the deadline for acceptance, resolution or the reporters' confirmation, depending on the status; null if the
 *     ticket has ended
 * @param resolveBy the resolution deadline: the limit, or later for an agreed visit; null if the ticket is resolved or has ended
 * @param limitAt the end of the time that this level has for resolving, without regard to a visit
 * @param organisation that office; null if it has no record, such as one that only the routing rules name
 */
public record Assignment(
        Level level,
        String office,
        @With @Nullable StaffId assignee,
        @Nullable Instant remindAt,
        @Nullable Instant dueAt,
        @Nullable Instant resolveBy,
        @Nullable Instant limitAt,
        @Nullable OrganisationId organisation) {

    public Assignment {
        if (office.isBlank()) {
            throw new IllegalArgumentException("Somebody must answer for a ticket");
        }
        limitAt = limitAt == null ? resolveBy : limitAt;
    }

    /** Creates an assignment that no visit extends. */
    public Assignment(
            Level level,
            String office,
            @Nullable StaffId assignee,
            @Nullable Instant remindAt,
            @Nullable Instant dueAt,
            @Nullable Instant resolveBy) {
        this(level, office, assignee, remindAt, dueAt, resolveBy, resolveBy, null);
    }

    /** Creates an assignment that has no deadlines yet. */
    public static Assignment to(
            Level level, String office, @Nullable OrganisationId organisation, @Nullable StaffId assignee) {
        return new Assignment(level, office, assignee, null, null, null, null, organisation);
    }

    /** Returns whether both are with the same office. Only one without a record is known by its name. */
    public boolean isWithOfficeOf(Assignment other) {
        return organisation == null || other.organisation == null
                ? office.equals(other.office)
                : organisation.equals(other.organisation);
    }

    /** Returns whether a visit has moved the resolution deadline beyond the limit. */
    public boolean isExtended() {
        return !Objects.equals(resolveBy, limitAt);
    }

    Assignment extendedTo(Instant later) {
        return new Assignment(level, office, assignee, remindAt, dueAt, later, limitAt, organisation);
    }

    /** Takes over the other assignment's deadlines if it is due earlier. Reassigning an emergency must not extend its deadline. */
    Assignment noLaterThan(Assignment other) {
        boolean later = dueAt != null && other.dueAt != null && dueAt.isAfter(other.dueAt);
        return later
                ? new Assignment(
                        level,
                        office,
                        assignee,
                        other.remindAt,
                        other.dueAt,
                        other.limitAt,
                        other.limitAt,
                        organisation)
                : this;
    }

    /** Takes each deadline from whichever assignment has the earlier one. Raising a priority must not extend any. */
    Assignment withEarlierDeadlines(Assignment other) {
        Assignment next = noLaterThan(other);
        boolean otherFirst = limitAt != null && other.limitAt != null && other.limitAt.isBefore(limitAt);
        return withDeadlines(next.remindAt, next.dueAt, otherFirst ? other.limitAt : limitAt);
    }

    Assignment withoutReminder() {
        return new Assignment(level, office, assignee, null, dueAt, resolveBy, limitAt, organisation);
    }

    /** Sets the timers and the limit. {@link Lifecycle} adds the time for a visit afterwards. */
    public Assignment withDeadlines(@Nullable Instant remind, @Nullable Instant due, @Nullable Instant limit) {
        return new Assignment(level, office, assignee, remind, due, limit, limit, organisation);
    }

    /**
     * Returns a copy that is due at an agreed time. The reminder comes about halfway, a whole number of days before the
     * deadline.
     */
    Assignment plannedFor(Instant due, Instant now) {
        long days = Duration.between(now, due).toDays() / 2;
        return withDeadlines(days == 0 ? null : due.minus(Duration.ofDays(days)), due, due);
    }
}
