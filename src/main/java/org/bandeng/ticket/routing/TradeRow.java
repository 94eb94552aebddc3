package org.bandeng.ticket.routing;

import java.util.List;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/**
 * A row of 谁管哪类事, for the community as a whole.
 *
 * @param script the title of the kind's script
 * @param usual who is asked first unless the office chooses others for this row
 * @param chosen the office's titles and names; null if it has left the row alone
 * @param people who is asked first; empty if the dispatchers get the request
 */
public record TradeRow(
        String kind,
        String script,
        List<String> usual,
        @Nullable List<String> chosen,
        List<StaffMember> people) {

    /** Returns the rows of all scripts that open tickets. */
    public static List<TradeRow> all(DialogRelease release, Routing routing, RoleAssignments roles) {
        TradePolicy policy = TradePolicy.anywhere(routing, roles);
        return release.scripts().ticketScripts().stream()
                .flatMap(script -> RequestKind.in(script.name()).stream().map(kind -> {
                    List<String> usual = policy.usualFor(kind);
                    List<String> asked =
                            policy.chosenFor(kind).map(groups -> groups.get(0)).orElse(usual);
                    return new TradeRow(
                            kind.id(),
                            script.title(),
                            routing.inheritedBy(kind.id()).orElse(usual),
                            routing.trades().get(kind.id()),
                            asked.stream()
                                    .flatMap(title -> roles.holdersOf(title).stream())
                                    .distinct()
                                    .toList());
                }))
                .toList();
    }

    /** Whether the script has further rows, so that its title does not name this one. */
    public boolean isPart() {
        return RequestKind.in(RequestKind.categoryOf(kind)).size() > 1;
    }

    public List<StaffMember> firstPeople(int limit) {
        return people.stream().limit(limit).toList();
    }
}
