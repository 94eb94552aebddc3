package org.bandeng.ticket.search;

import java.time.Instant;
import java.util.function.UnaryOperator;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a ticket list. Null and empty values match everything.
 *
 * @param view the predefined subset
 * @param visibility the tickets that the user may see
 * @param assignee the current assignee
 * @param places the area
 * @param mark a rating that the ticket received
 * @param from the earliest opening time, inclusive
 * @param until the latest opening time, exclusive
 * @param text space-separated words that must all occur in the number, place or summary
 * @param mask hides text that the user may not see; hidden text never matches a search
 * @param byReporter whether the text may also be the name of a reporter without WeChat, or 居民 plus a reporter's id
 * @param byDeadline whether to sort by deadline; otherwise urgent tickets come first, then the most recently changed
 */
public record TicketFilter(
        View view,
        TicketVisibility visibility,
        @Nullable TicketStatus status,
        String category,
        @Nullable StaffId assignee,
        @Nullable Level level,
        @Nullable Scope places,
        @Nullable Integer mark,
        @Nullable Instant from,
        @Nullable Instant until,
        String tag,
        String text,
        UnaryOperator<String> mask,
        boolean byReporter,
        boolean byDeadline) {

    /** A predefined subset of tickets. */
    public enum View {
        /** All tickets. */
        ALL,
        /** Open tickets. */
        OPEN,
        /** 待派单: open tickets without an assignee. */
        UNASSIGNED,
        /** 即将超时: open tickets close to their deadline. */
        SOON,
        /** 已超时: open tickets that have missed a deadline. */
        OVERDUE,
        /** 待回复: open tickets whose resident is waiting for a staff reply. */
        TO_ANSWER,
        /** 提到我的: tickets in any status on which a colleague mentioned the user. */
        MENTIONED;

        /** Returns the name used in URLs and message keys. */
        public String code() {
            return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
        }

        private boolean isAboutTime() {
            return this == SOON || this == OVERDUE;
        }
    }

    /** Starts a filter for a view of the tickets that a user may see. */
    public static Builder in(View view, TicketVisibility visibility) {
        return new Builder(view, visibility);
    }

    /** Builds a filter from optional criteria. */
    public static final class Builder {

        private final View view;
        private final TicketVisibility visibility;
        private @Nullable TicketStatus status;
        private String category = "";
        private @Nullable StaffId assignee;
        private @Nullable Level level;
        private @Nullable Scope places;
        private @Nullable Integer mark;
        private @Nullable Instant from;
        private @Nullable Instant until;
        private String tag = "";
        private String text = "";
        private UnaryOperator<String> mask = UnaryOperator.identity();
        private boolean byReporter;
        private boolean byDeadline;

        private Builder(View view, TicketVisibility visibility) {
            this.view = view;
            this.visibility = visibility;
            this.byDeadline = view.isAboutTime();
        }

        public Builder status(@Nullable TicketStatus wanted) {
            status = wanted;
            return this;
        }

        public Builder category(String wanted) {
            category = wanted;
            return this;
        }

        public Builder assignee(@Nullable StaffId wanted) {
            assignee = wanted;
            return this;
        }

        public Builder level(@Nullable Level wanted) {
            level = wanted;
            return this;
        }

        public Builder places(@Nullable Scope wanted) {
            places = wanted;
            return this;
        }

        public Builder mark(@Nullable Integer wanted) {
            mark = wanted;
            return this;
        }

        public Builder opened(@Nullable Instant notBefore, @Nullable Instant before) {
            from = notBefore;
            until = before;
            return this;
        }

        public Builder tag(String wanted) {
            tag = wanted;
            return this;
        }

        public Builder text(String wanted) {
            text = wanted;
            return this;
        }

        /** Sets the function that hides text the user may not see. */
        public Builder mask(UnaryOperator<String> wanted) {
            mask = wanted;
            return this;
        }

        public Builder byReporter(boolean wanted) {
            byReporter = wanted;
            return this;
        }

        /** Sorts by deadline, earliest first, and leaves out tickets that are no longer open. */
        public Builder byDeadline(boolean wanted) {
            byDeadline = wanted || view.isAboutTime();
            return this;
        }

        public TicketFilter build() {
            return new TicketFilter(
                    view,
                    visibility,
                    status,
                    category,
                    assignee,
                    level,
                    places,
                    mark,
                    from,
                    until,
                    tag,
                    text,
                    mask,
                    byReporter,
                    byDeadline);
        }
    }
}
