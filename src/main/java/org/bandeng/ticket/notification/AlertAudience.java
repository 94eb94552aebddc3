package org.bandeng.ticket.notification;

import java.util.List;
import java.util.function.Predicate;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;

/**
 * Chooses the office staff who are told that a ticket has no assignee: those who may see it. An emergency that none of them can
 * take also goes to staff outside its scope. Pure.
 */
final class AlertAudience {

    private AlertAudience() {}

    /**
     * A colleague with WeChat.
     *
     * @param reachable whether WeChat allows a message to them now
     */
    record Colleague(StaffMember member, TicketVisibility visibility, boolean reachable) {

        /** A company is not asked to staff what the community has. */
        boolean answersFor(Ticket ticket) {
            Scope.Firm firm = visibility.scope().firm();
            return firm == null
                    || (!ticket.aboutCompany()
                            && (ticket.urgent()
                                    || firm.id().equals(ticket.assignment().organisation())));
        }

        boolean isHandler() {
            return member.role().isAtLeast(StaffMember.Role.HANDLER);
        }
    }

    /**
     * Returns the recipients.
     *
     * @param overdue whether the highest level has missed its deadline
     */
    static List<Colleague> of(Ticket ticket, boolean overdue, List<Colleague> everybody) {
        List<Colleague> office =
                everybody.stream().filter(each -> each.answersFor(ticket)).toList();
        Predicate<Colleague> inScope = each -> each.visibility().covers(ticket);
        Predicate<Colleague> chosen;
        if (!ticket.urgent() || (!overdue && reachesHandler(office, inScope))) {
            chosen = inScope;
        } else if (reachesHandler(office, each -> true)) {
            chosen = inScope.or(Colleague::isHandler);
        } else {
            // A viewer cannot take the ticket, but can telephone.
            chosen = each -> true;
        }
        return office.stream().filter(chosen).toList();
    }

    /** Leaves out those on leave, if a dispatcher who is there may see the ticket and can be reached. */
    static List<Colleague> withoutLeave(Ticket ticket, List<Colleague> office, Predicate<StaffId> away) {
        List<Colleague> present =
                office.stream().filter(each -> !away.test(each.member().id())).toList();
        boolean covered = reachesHandler(
                present,
                each -> each.member().role().isAtLeast(StaffMember.Role.DISPATCHER)
                        && each.visibility().covers(ticket)
                        && each.answersFor(ticket));
        return covered ? present : office;
    }

    private static boolean reachesHandler(List<Colleague> office, Predicate<Colleague> among) {
        return office.stream().filter(among).anyMatch(each -> each.reachable() && each.isHandler());
    }
}
