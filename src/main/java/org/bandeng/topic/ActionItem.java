package org.bandeng.topic;

import java.time.LocalDate;
import org.bandeng.community.StaffMember;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/**
 * A line of a decision with the ticket that carries it out.
 *
 * @param responsible the colleague who got the ticket
 * @param owner the resident or outside body that does it, while the colleague follows it up; empty: the colleague does it
 * @param struck why it is no longer done; empty: it stands
 */
public record ActionItem(
        long topicId,
        String topicTitle,
        String content,
        String responsible,
        String owner,
        LocalDate dueOn,
        TicketNumber ticketNumber,
        TicketStatus status,
        @Nullable Resolution outcome,
        String struck) {

    /** What is to be done, by whom and by when. If it has an owner, the assignee only follows it up. */
    public record Draft(String content, StaffMember assignee, String owner, LocalDate dueOn) {
        public Draft(String content, StaffMember assignee, LocalDate dueOn) {
            this(content, assignee, "", dueOn);
        }
    }

    public boolean isOpen() {
        return status.isOpen() && struck.isEmpty();
    }
    /** Returns the message key's last part: open, late, done, explained or struck. */
    public String state(LocalDate today) {
        if (isOpen()) {
            return today.isAfter(dueOn) ? "late" : "open";
        }
        if (outcome == null || !struck.isEmpty()) {
            return "struck";
        }
        return outcome == Resolution.EXPLAINED ? "explained" : "done";
    }

    /** The owner without a resident's given name or number. */
    public String publicOwner() {
        return PersonalData.mask(owner);
    }

    /** The content without names and numbers of people. */
    public String publicContent() {
        return PersonalData.mask(content);
    }
}
