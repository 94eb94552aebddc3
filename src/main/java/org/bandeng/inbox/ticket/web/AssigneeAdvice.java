package org.bandeng.inbox.ticket.web;

import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.publishing.PublishedDialogs;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Gives the lists for assigning each person's titles, duty, leave and open jobs. All of it comes from memory. */
@ControllerAdvice(basePackages = "org.bandeng.inbox")
@RequiredArgsConstructor
class AssigneeAdvice {

    private final AreaRoleRepository areaRoles;
    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    @ModelAttribute("assignees")
    Mono<Assignees> assignees() {
        Mono<Scope> scope = StaffUser.current().flatMap(user -> scopes.of(user.id()));
        return Mono.zip(areaRoles.assignments(), staff.findActive().collectList(), scope)
                .map(known -> new Assignees(
                        known.getT1(),
                        known.getT2(),
                        known.getT3(),
                        dialogs.release().calendar(),
                        LocalDateTime.now(clock)));
    }

    /** Somebody to choose, with their day of return if they are on leave. */
    public record Assignee(
            String titles,
            boolean onDuty,
            @Nullable Integer jobs,
            @Nullable LocalDate back) {}

    public record Assignees(
            RoleAssignments roles, List<StaffMember> active, Scope scope, BusinessCalendar office, LocalDateTime now) {

        public Assignee of(StaffMember member) {
            return new Assignee(
                    roles.titlesHeldBy(member.id()),
                    roles.isOnDuty(member.id(), office, now),
                    showsJobsOf(member) ? roles.workload().of(member.id()) : null,
                    roles.leaves().backOn(member.id(), now.toLocalDate()).orElse(null));
        }

        /** Returns those who are on leave and still have open tickets. */
        public List<StaffMember> awayWithJobs() {
            return active.stream()
                    .filter(member -> roles.leaves().isAway(member.id(), now.toLocalDate()))
                    .filter(member -> showsJobsOf(member) && roles.workload().of(member.id()) > 0)
                    .toList();
        }

        /** The count of anybody else may include complaints about the user's firm. */
        private boolean showsJobsOf(StaffMember member) {
            Scope.Firm firm = scope.firm();
            return firm == null || firm.people().contains(member.id());
        }
    }
}
