package org.bandeng.directory.web;

import java.time.Duration;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.AreaRole;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.DutyHours;
import org.bandeng.community.Grid;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryMistake;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.inbox.SearchText;
import org.bandeng.inbox.TicketActions;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.bandeng.wechat.wecom.WeComApp;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists staff and manages their area roles and WeChat link codes. */
@Controller
@RequiredArgsConstructor
class StaffController {

    private static final int MAX_ROWS = 100;
    private static final Duration RECENTLY = Duration.ofDays(30);
    private static final String VIEW = "inbox/staff";

    private final StaffRepository staff;
    private final AreaRoleRepository areaRoles;
    private final PlaceRepository places;
    private final LinkCodes linkCodes;
    private final StaffLinks links;
    private final DirectoryImportService files;
    private final TicketActions ticketActions;
    private final Times times;
    private final ScopeRepository scopes;
    private final StaffContacts contacts;
    private final WeComApp weCom;
    private final OrganisationRepository organisations;

    /** A staff member with their area roles. */
    record Person(StaffMember member, List<AreaRoleView> posts) {
        private boolean matches(String text) {
            return SearchText.isIn(member.name(), text)
                    || posts.stream()
                            .anyMatch(
                                    held -> SearchText.isIn(held.scope(), text) || SearchText.isIn(held.role(), text));
        }
    }

    /**
     * An area role formatted for display.
     *
     * @param duty the duty hours; empty means always
     */
    record AreaRoleView(String role, String scope, int rank, String duty) {}

    @GetMapping("/inbox/staff")
    Mono<String> page(
            @RequestParam(defaultValue = "") String text, @RequestParam(defaultValue = "0") long login, Model model) {
        return staff.findActive()
                .filter(member -> member.id().value() == login)
                .doOnNext(member -> model.addAttribute(
                        "typed",
                        new StaffAccountController.NewAccount(
                                null, member.name(), null, null, null, String.valueOf(login), null)))
                .then(fill(text.strip(), model))
                .thenReturn(VIEW);
    }

    Mono<Void> fill(String text, Model model) {
        model.addAttribute("organisations", organisations.current())
                .addAttribute("scopes", scopes.names())
                .addAttribute("factors", staff.withSecondFactor());
        model.addAttribute("text", text)
                .addAttribute("unfollowed", links.unfollowed())
                .addAttribute("gone", staff.leftSince(times.now().minus(RECENTLY)));
        return find(text)
                .doOnNext(found -> model.addAttribute(
                                "people", found.stream().limit(MAX_ROWS).toList())
                        .addAttribute("count", found.size())
                        .addAttribute("weCom", weCom.isConnected())
                        .addAttribute(
                                "contacts",
                                contacts.of(found.stream()
                                                .limit(MAX_ROWS)
                                                .map(person -> person.member.id())
                                                .toList())
                                        .collectMap(StaffContacts.Contact::id)))
                .then();
    }

    /** Finds the active staff by a part of their name, role or area. */
    Mono<List<Person>> find(String text) {
        return Mono.defer(areaRoles::assignments)
                .flatMap(roles -> places.directory()
                        .flatMap(directory -> staff.findActive()
                                .map(member -> person(member, roles, directory))
                                .filter(person -> person.matches(text))
                                .collectList()));
    }

    private static Person person(StaffMember member, RoleAssignments roleAssignments, PlaceDirectory directory) {
        return new Person(
                member,
                roleAssignments.of(member.id()).stream()
                        .map(areaRole -> new AreaRoleView(
                                areaRole.role(), scope(areaRole, directory), areaRole.rank(), duty(areaRole)))
                        .toList());
    }

    private static String duty(AreaRole areaRole) {
        return areaRole.duty().equals(BusinessCalendar.alwaysOpen())
                ? ""
                : areaRole.duty().formatWeeklyHours();
    }

    private static String scope(AreaRole areaRole, PlaceDirectory directory) {
        if (areaRole.place() != null) {
            return directory.place(areaRole.place()).map(Place::fullName).orElse("");
        }
        return areaRole.grid() == null
                ? ""
                : directory.grid(areaRole.grid()).map(Grid::fullName).orElse("");
    }

    @PostMapping("/inbox/staff/roles")
    Mono<String> add(Form form, Model model) {
        // An import only warns about such hours, but this form has no preview to warn in.
        if (DutyHours.isDoubtful(form.value("duty"))) {
            model.addAttribute(
                    "mistakes",
                    List.of(new DirectoryMistake("", 0, "", DirectoryMistake.Kind.DUTY, List.of(form.value("duty")))));
            return fill("", model).thenReturn(VIEW);
        }
        return files.assignRole(
                        form.value("name"),
                        form.value("code"),
                        form.value("role"),
                        form.value("scope"),
                        form.has("rank") ? form.number("rank") : 1,
                        form.value("duty"))
                .then(fill(form.value("name"), model))
                .onErrorResume(DirectoryMistakesException.class, mistakes -> {
                    model.addAttribute("mistakes", mistakes.mistakes());
                    return fill("", model);
                })
                .thenReturn(VIEW);
    }

    /** Issues a WeChat link code and shows it once. */
    @PostMapping("/inbox/staff/{id}/invitation")
    Mono<String> invite(@PathVariable long id, Model model) {
        return staff.find(new StaffId(id))
                .flatMap(member -> linkCodes.issue(new StaffId(id)).doOnNext(code -> {
                    model.addAttribute("invited", member.name());
                    model.addAttribute("code", code);
                }))
                .then(fill("", model))
                .thenReturn(VIEW);
    }

    record Invitation(String name, List<String> titles, String code) {}

    /** Issues a code for everybody who has not linked their WeChat, on one sheet to print and cut. */
    @PostMapping("/inbox/staff/invitations")
    Mono<String> inviteAll(Model model) {
        return areaRoles
                .assignments()
                .flatMapMany(roles -> withoutWeChat()
                        .concatMap(member -> linkCodes
                                .issue(member.id())
                                .map(code -> new Invitation(
                                        member.name(),
                                        roles.of(member.id()).stream()
                                                .map(AreaRole::role)
                                                .distinct()
                                                .toList(),
                                        code))))
                .collectList()
                .doOnNext(all -> model.addAttribute("invitations", all)
                        .addAttribute("until", times.show(times.now().plus(LinkCodes.VALIDITY))))
                .thenReturn("inbox/invitations");
    }

    private Flux<StaffMember> withoutWeChat() {
        return links.unfollowed()
                .flatMapMany(unfollowed -> staff.findActive()
                        .filter(member -> member.weChat() == null || unfollowed.contains(member.id())));
    }

    /** Deactivates a staff member and passes their tickets to the next assignee in line. */
    @PostMapping("/inbox/staff/{id}/left")
    Mono<String> deactivate(@AuthenticationPrincipal StaffUser user, @PathVariable long id) {
        StaffId who = new StaffId(id);
        return who.equals(user.id())
                ? Mono.just("redirect:/inbox/staff")
                : staff.deactivate(who)
                        .then(ticketActions.reassignTicketsOf(who))
                        .thenReturn("redirect:/inbox/staff");
    }

    /** Reactivates a staff member who has returned or was deactivated by mistake. */
    @PostMapping("/inbox/staff/{id}/back")
    Mono<String> reactivate(@PathVariable long id) {
        return staff.reactivate(new StaffId(id)).thenReturn("redirect:/inbox/staff");
    }
}
