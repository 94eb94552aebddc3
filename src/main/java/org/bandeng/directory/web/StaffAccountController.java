package org.bandeng.directory.web;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.LoginThrottle;
import org.bandeng.account.PasswordPolicy;
import org.bandeng.account.StaffUser;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.directory.editor.OrganisationEditor;
import org.bandeng.inbox.TicketActions;
import org.bandeng.inbox.account.web.PasswordService;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Manages staff accounts, their roles and their scopes. Users cannot change their own permissions, so one administrator always
 * remains.
 */
@Controller
@RequiredArgsConstructor
class StaffAccountController {

    private static final String VIEW = "inbox/staff";

    private final StaffRepository accounts;
    private final ScopeRepository scopes;
    private final TransactionalOperator transaction;
    private final PasswordService passwords;
    private final LoginThrottle throttle;
    private final StaffController people;
    private final AreaRoleRepository areaRoles;
    private final TicketActions ticketActions;
    private final OrganisationRepository organisations;
    private final OrganisationEditor organisationEditor;
    private final PlaceRepository places;

    /**
     * The form for creating an account.
     *
     * @param person the id of the colleague who gets it, or {@code new} for a namesake; without it, the name decides
     * @param employer an organisation's id; without it, a colleague keeps their employer
     */
    record NewAccount(
            @Nullable String username,
            @Nullable String name,
            @Nullable String password,
            @Nullable String role,
            @Nullable String scope,
            @Nullable String person,
            @Nullable String employer) {

        NewAccount withScope(String names) {
            return new NewAccount(username, name, password, role, names, person, employer);
        }

        public List<String> areaNames() {
            return new Rights(role, scope, employer).areaNames();
        }

        boolean isFor(StaffMember member) {
            return member.username().isEmpty()
                    && member.name().equals(String.valueOf(name).strip())
                    && (person == null
                            || person.equals(String.valueOf(member.id().value())));
        }

        /** A linked WeChat would get the account's rights at once, so a name alone must not choose its owner. */
        boolean isAmbiguousAmong(List<StaffMember> meant) {
            return meant.size() > 1 || (person == null && meant.stream().anyMatch(each -> each.recipient() != null));
        }

        boolean isComplete() {
            return username != null
                    && username.matches("[A-Za-z0-9._-]{2,32}")
                    && name != null
                    && !name.isBlank()
                    && name.length() <= 20
                    && PasswordPolicy.isStrong(password);
        }
    }

    /**
     * The form for an account's role, scope and employer.
     *
     * @param employer an organisation's id; empty for none, and null for no change
     */
    record Rights(
            @Nullable String role,
            @Nullable String scope,
            @Nullable String employer) {

        @Nullable OrganisationId employerId() {
            ValidationException.require(employer == null || employer.matches("[0-9]{0,18}"), "changed", "employer");
            return employer == null || employer.isEmpty() ? null : new OrganisationId(Long.parseLong(employer));
        }

        StaffMember.Role requestedRole() {
            return Stream.of(StaffMember.Role.values())
                    .filter(each ->
                            each != StaffMember.Role.STEWARD && each.code().equals(role))
                    .findFirst()
                    .orElse(StaffMember.Role.VIEWER);
        }

        /** Returns the names of the visible areas; empty for the whole community. */
        List<String> areaNames() {
            String typed = scope == null ? "" : scope;
            return Stream.of(typed.split("[,，、;；\\n]+"))
                    .map(String::strip)
                    .filter(part -> !part.isEmpty())
                    .toList();
        }

        /** An administrator manages the accounts, so no area could restrain them. */
        boolean restrictsAdministrator() {
            return requestedRole() == StaffMember.Role.ADMIN && !areaNames().isEmpty();
        }

        /** Formats the role and scope for the audit log. */
        String describe() {
            return "%s %s"
                    .formatted(requestedRole().code(), String.join("，", areaNames()))
                    .strip();
        }
    }

    @PostMapping("/inbox/staff")
    Mono<String> add(@ModelAttribute NewAccount typed, Form fields, ServerWebExchange exchange, Model model) {
        return withPicked(typed.scope(), fields).flatMap(names -> add(typed.withScope(names), exchange, model));
    }

    /** Adds the names of the picked places to the typed ones. An unknown id stays as a name, so that it is refused. */
    private Mono<String> withPicked(@Nullable String typed, Form fields) {
        return places.directory()
                .map(directory -> Stream.concat(
                                fields.numbers("places").stream()
                                        .map(id -> directory
                                                .place(new PlaceId(id))
                                                .map(Place::fullName)
                                                .orElse(id.toString())),
                                Stream.ofNullable(typed))
                        .collect(Collectors.joining("，")));
    }

    private Mono<String> add(NewAccount form, ServerWebExchange exchange, Model model) {
        Rights rights = new Rights(form.role(), form.scope(), "".equals(form.employer()) ? null : form.employer());
        AuditLog.setDetail(exchange, "%s: %s".formatted(form.username(), rights.describe()));
        if (!form.isComplete()) {
            return refuse("incomplete", form, exchange, model);
        }
        if (rights.restrictsAdministrator()) {
            return refuse("admin-area", form, exchange, model);
        }
        // An account without a scope sees everything. So validate the scope first and create both in one transaction.
        return scopes.unknownNames(rights.areaNames())
                .flatMap(unknown -> unknown.isEmpty()
                        ? addUnlessAmbiguous(form, rights, exchange, model)
                        : refuse("unknown", form, exchange, model))
                .onErrorResume(DuplicateKeyException.class, taken -> refuse("taken", form, exchange, model))
                .onErrorResume(ValidationException.class, broken -> refuse(broken.code(), form, exchange, model));
    }

    private Mono<String> refuse(String why, NewAccount form, ServerWebExchange exchange, Model model) {
        AuditLog.setDetail(exchange, "%s refused: %s".formatted(form.username(), why));
        model.addAttribute("said", why).addAttribute("typed", form);
        return people.fill("", model).thenReturn(VIEW);
    }

    private Mono<String> addUnlessAmbiguous(NewAccount form, Rights rights, ServerWebExchange exchange, Model model) {
        return accounts.findActive()
                .filter(form::isFor)
                .collectList()
                .flatMap(meant -> form.isAmbiguousAmong(meant)
                        ? refuse("namesakes", form, exchange, model)
                        : save(form, rights, meant, exchange)
                                .thenReturn(redirectWithMessage(meant.isEmpty() ? "added" : "login-added")));
    }

    private Mono<Void> save(NewAccount form, Rights rights, List<StaffMember> meant, ServerWebExchange exchange) {
        String username = String.valueOf(form.username());
        return passwords
                .hash(String.valueOf(form.password()))
                .flatMap(hash -> transaction.transactional(Mono.justOrEmpty(
                                meant.stream().findFirst())
                        .flatMap(known -> accounts.addLogin(known.id(), username, rights.requestedRole(), hash))
                        .switchIfEmpty(accounts.add(
                                username, String.valueOf(form.name()).strip(), rights.requestedRole(), hash))
                        .flatMap(added -> scopes.restrictTo(added.id(), rights.areaNames())
                                .then(saveEmployer(added.id(), rights, exchange)))));
    }

    /** Call it once the role is stored, because an administrator cannot work for a firm. */
    private Mono<Void> saveEmployer(StaffId staff, Rights rights, ServerWebExchange exchange) {
        if (rights.employer() == null) {
            return organisationEditor.requireNoAdministratorAtFirm(List.of(staff));
        }
        OrganisationId employer = rights.employerId();
        return organisations
                .current()
                .filter(all -> !all.employerOf(staff).equals(all.find(employer)))
                .map(all -> all.find(employer).map(Organisation::name).orElse("—"))
                .doOnNext(name -> AuditLog.setDetail(exchange, AuditLog.detailOf(exchange) + " · " + name))
                .then(organisationEditor.setEmployer(List.of(staff), employer));
    }

    /** Changes an account's role, scope and employer. */
    @PostMapping("/inbox/staff/{id}")
    Mono<String> change(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @ModelAttribute Rights typed,
            Form fields,
            ServerWebExchange exchange) {
        return withPicked(typed.scope(), fields)
                .flatMap(names -> change(user, id, new Rights(typed.role(), names, typed.employer()), exchange));
    }

    private Mono<String> change(StaffUser user, long id, Rights form, ServerWebExchange exchange) {
        StaffId staff = new StaffId(id);
        if (staff.equals(user.id())) {
            return refuse("self", exchange);
        }
        if (form.restrictsAdministrator()) {
            return refuse("admin-area", exchange);
        }
        return account(id)
                .flatMap(member -> scopes.names()
                        .flatMap(areas -> scopes.of(staff)
                                .flatMap(before -> change(member, areas.getOrDefault(staff, List.of()), form, exchange)
                                        .delayUntil(page -> passOnLostTickets(member, before)))))
                .onErrorResume(ValidationException.class, broken -> refuse(broken.code(), exchange));
    }

    private Mono<Void> passOnLostTickets(StaffMember before, Scope scopeBefore) {
        return areaRoles
                .refresh()
                .then(accounts.find(before.id()))
                .flatMap(after -> scopes.of(after.id())
                        .flatMap(scope ->
                                ticketActions.reassignTicketsLostBy(before, scopeBefore, after.role(), scope)));
    }

    private Mono<String> change(StaffMember member, List<String> partsBefore, Rights form, ServerWebExchange exchange) {
        Rights before = new Rights(member.role().code(), String.join("，", partsBefore), null);
        return transaction.transactional(scopes.restrictTo(member.id(), form.areaNames())
                .flatMap(unknown -> unknown.isEmpty()
                        ? accounts.changeRole(member.id(), form.requestedRole())
                                .then(Mono.fromRunnable(() -> AuditLog.setDetail(
                                        exchange,
                                        "%s: %s → %s"
                                                .formatted(member.username(), before.describe(), form.describe()))))
                                .then(saveEmployer(member.id(), form, exchange))
                                .thenReturn(redirectWithMessage("saved"))
                        : refuse("unknown", exchange)));
    }

    /** Finds a staff member who has an account, or fails with 404. */
    private Mono<StaffMember> account(long id) {
        return accounts.find(new StaffId(id))
                .filter(member -> !member.username().isEmpty())
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    private static Mono<String> refuse(String why, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, "refused: " + why);
        return Mono.just(redirectWithMessage(why));
    }

    /** The password reset form. */
    record NewPassword(@Nullable String password) {}

    /** Resets another user's password and clears their login throttle, so that they can log in immediately. */
    @PostMapping("/inbox/staff/{id}/password")
    Mono<String> changePassword(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @ModelAttribute NewPassword form,
            ServerWebExchange exchange) {
        String password = form.password();
        if (user.id().value() == id) {
            return refuse("self", exchange);
        }
        if (password == null || !PasswordPolicy.isStrong(password)) {
            return refuse("weak", exchange);
        }
        return account(id)
                .flatMap(member -> passwords
                        .change(member, password)
                        .then(Mono.fromRunnable(() -> AuditLog.setDetail(exchange, member.username())))
                        .then(AuditLog.writePending(exchange))
                        .then(throttle.reset(member.username())))
                .thenReturn(redirectWithMessage("reset"));
    }

    /** Lets an administrator disable the second factor of a user who has lost their phone. */
    @PostMapping("/inbox/staff/{id}/second-factor/end")
    Mono<String> disableSecondFactor(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, ServerWebExchange exchange) {
        return user.id().value() == id
                ? refuse("self", exchange)
                : accounts.changeTotpKey(new StaffId(id), null).thenReturn(redirectWithMessage("saved"));
    }

    private static String redirectWithMessage(String what) {
        return "redirect:/inbox/staff?said=" + what;
    }
}
