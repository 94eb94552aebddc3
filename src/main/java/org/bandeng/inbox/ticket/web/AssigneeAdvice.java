package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.time.LocalDateTime;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.AreaRole;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Gives the lists for assigning each person's titles, duty and open jobs. All of it comes from memory. */
@ControllerAdvice(basePackages = "org.bandeng.inbox")
@RequiredArgsConstructor
class AssigneeAdvice {

    private final AreaRoleRepository areaRoles;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    @ModelAttribute("assignees")
    Mono<Assignees> assignees() {
        return areaRoles
                .assignments()
                .map(roles -> new Assignees(roles, dialogs.release().calendar(), LocalDateTime.now(clock)));
    }

    public record Assignee(String titles, boolean onDuty, int jobs) {}

    public record Assignees(RoleAssignments roles, BusinessCalendar office, LocalDateTime now) {

        public Assignee of(StaffMember member) {
            return new Assignee(
                    roles.of(member.id()).stream()
                            .map(AreaRole::role)
                            .distinct()
                            .collect(Collectors.joining("、")),
                    roles.isOnDuty(member.id(), office, now),
                    roles.workload().of(member.id()));
        }
    }
}
