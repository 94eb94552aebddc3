package org.bandeng.directory.web;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Area;
import org.bandeng.community.AreaRole;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.DutyHours;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.WorkAreas;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryMistake;
import org.bandeng.directory.importer.DirectoryMistakesException;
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
import reactor.core.publisher.Mono;

/** Lists staff and manages their area roles. A dispatcher only reads the list, as far as their area goes. */
@Controller
@RequiredArgsConstructor
class StaffController {

    static final String VIEW = "inbox/staff";

    private static final Duration RECENTLY = Duration.ofDays(30);

    private final StaffRepository staff;
    private final StaffLinks links;
    private final DirectoryImportService files;
    private final TicketActions ticketActions;
    private final Times times;
    private final ScopeRepository scopes;
    private final StaffContacts contacts;
    private final WeComApp weCom;
    private final OrganisationRepository organisations;

    /** A staff member with their area roles. */
    record Person(StaffMember member, List<AreaRoleView> posts) {}

    /**
     * An area role formatted for display.
     *
     * @param duty the duty hours; empty means always
     */
    record AreaRoleView(String role, String scope, int rank, String duty) {}

    @GetMapping("/inbox/staff")
    Mono<String> page(
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "0") long place,
            @RequestParam(defaultValue = "false") boolean unlinked,
            @RequestParam(defaultValue = "1") int page,
            @RequestParam(defaultValue = "0") long login,
            Model model) {
        return staff.findActive()
                .filter(member -> member.id().value() == login)
                .doOnNext(member -> model.addAttribute(
                        "typed",
                        new StaffAccountController.NewAccount(
                                null, member.name(), null, null, null, String.valueOf(login), null)))
                .then(fill(new StaffFilter(text, place), unlinked, page, model))
                .thenReturn(VIEW);
    }

    Mono<Void> fill(String text, Model model) {
        return fill(new StaffFilter(text, 0), false, 1, model);
    }

    private Mono<Void> fill(StaffFilter filter, boolean unlinked, int number, Model model) {
        model.addAttribute("organisations", organisations.current())
                .addAttribute("scopes", scopes.names())
                .addAttribute("factors", staff.withSecondFactor())
                .addAttribute("weCom", weCom.isConnected())
                .addAttribute("gone", staff.leftSince(times.now().minus(RECENTLY)));
        return StaffUser.current()
                .flatMap(user -> links.ruleFor(user.id()))
                .zipWith(
                        staff.findActive().collectList(),
                        (rule, all) -> new StaffPage(filter, rule, filter.apply(all, rule), unlinked, number))
                .doOnNext(page -> show(page, model))
                .then();
    }

    private void show(StaffPage page, Model model) {
        List<StaffMember> rows = page.rows();
        model.addAttribute("list", page)
                .addAttribute(
                        "people",
                        rows.stream()
                                .map(member -> person(member, page.rule().areas()))
                                .toList())
                .addAttribute(
                        "contacts",
                        contacts.of(rows.stream().map(StaffMember::id).toList()).collectMap(StaffContacts.Contact::id));
    }

    private static Person person(StaffMember member, WorkAreas areas) {
        return new Person(
                member,
                areas.roles().of(member.id()).stream()
                        .collect(
                                Collectors.groupingBy(StaffController::lineOf, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(alike -> view(alike, areas))
                        .toList());
    }

    /** Roles that differ only in their place share a line. */
    private static Object lineOf(AreaRole role) {
        return role.place() == null ? role : List.of(role.role(), role.rank(), role.duty());
    }

    private static AreaRoleView view(List<AreaRole> alike, WorkAreas areas) {
        AreaRole first = alike.getFirst();
        Area area = new Area(
                alike.stream().flatMap(role -> Stream.ofNullable(role.place())).toList());
        String name = area.isEverywhere()
                ? StaffFilter.areaOf(first, areas.directory())
                : areas.names().of(area);
        return new AreaRoleView(first.role(), name, first.rank(), duty(first));
    }

    private static String duty(AreaRole areaRole) {
        return areaRole.duty().equals(BusinessCalendar.alwaysOpen())
                ? ""
                : areaRole.duty().formatWeeklyHours();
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
