package org.bandeng.account.web;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.Scopes;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.web.AuditLog;
import org.bandeng.web.LoginThrottle;
import org.bandeng.web.PasswordPolicy;
import org.bandeng.web.StaffUser;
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
class StaffAccountController {

    private static final String VIEW = "inbox/staff";

    private final StaffRepository accounts;
    private final Scopes scopes;
    private final TransactionalOperator transaction;
    private final Passwords passwords;
    private final LoginThrottle throttle;
    private final StaffController people;

    StaffAccountController(
            StaffRepository accounts,
            Scopes scopes,
            TransactionalOperator transaction,
            Passwords passwords,
            LoginThrottle throttle,
            StaffController people) {
        this.accounts = accounts;
        this.scopes = scopes;
        this.transaction = transaction;
        this.passwords = passwords;
        this.throttle = throttle;
        this.people = people;
    }

    /** The form for creating an account. */
    record NewAccount(
            @Nullable String username,
            @Nullable String name,
            @Nullable String password,
            @Nullable String role,
            @Nullable String scope) {

        boolean isComplete() {
            return username != null
                    && username.matches("[A-Za-z0-9._-]{2,32}")
                    && name != null
                    && !name.isBlank()
                    && name.length() <= 20
                    && PasswordPolicy.isGood(password);
        }
    }

    /** The form for an account's role and scope. */
    record Rights(@Nullable String role, @Nullable String scope) {

        StaffMember.Role wanted() {
            return Stream.of(StaffMember.Role.values())
                    .filter(each ->
                            each != StaffMember.Role.STEWARD && each.code().equals(role))
                    .findFirst()
                    .orElse(StaffMember.Role.VIEWER);
        }

        /** Returns the names of the visible areas; empty for the whole community. An administrator sees everything. */
        List<String> parts() {
            String typed = scope == null || wanted() == StaffMember.Role.ADMIN ? "" : scope;
            return Stream.of(typed.split("[,，、;；\\n]+"))
                    .map(String::strip)
                    .filter(part -> !part.isEmpty())
                    .toList();
        }

        /** Formats the role and scope for the audit log. */
        String inWords() {
            return "%s %s".formatted(wanted().code(), String.join("，", parts())).strip();
        }
    }

    @PostMapping("/inbox/staff")
    Mono<String> add(
            @AuthenticationPrincipal StaffUser user,
            @ModelAttribute NewAccount form,
            ServerWebExchange exchange,
            Model model) {
        Rights rights = new Rights(form.role(), form.scope());
        AuditLog.tell(exchange, "%s: %s".formatted(form.username(), rights.inWords()));
        if (!form.isComplete()) {
            return refuse("incomplete", user, form, exchange, model);
        }
        // An account without a scope sees everything. So validate the scope first and create both in one transaction.
        return scopes.unknown(rights.parts())
                .flatMap(unknown -> unknown.isEmpty()
                        ? add(form, rights).thenReturn(said("added"))
                        : refuse("unknown", user, form, exchange, model))
                .onErrorResume(DuplicateKeyException.class, taken -> refuse("taken", user, form, exchange, model));
    }

    private Mono<String> refuse(String why, StaffUser user, NewAccount form, ServerWebExchange exchange, Model model) {
        AuditLog.tell(exchange, "%s refused: %s".formatted(form.username(), why));
        model.addAttribute("said", why).addAttribute("typed", form);
        return people.fill(user, "", model).thenReturn(VIEW);
    }

    private Mono<List<String>> add(NewAccount form, Rights rights) {
        return passwords
                .hash(String.valueOf(form.password()))
                .flatMap(hash -> transaction.transactional(accounts.add(
                                String.valueOf(form.username()),
                                String.valueOf(form.name()).strip(),
                                rights.wanted(),
                                hash)
                        .flatMap(added -> scopes.narrow(added.id(), rights.parts()))));
    }

    /** Changes an account's role and scope. */
    @PostMapping("/inbox/staff/{id}")
    Mono<String> change(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable long id,
            @ModelAttribute Rights form,
            ServerWebExchange exchange) {
        StaffId staff = new StaffId(id);
        if (staff.equals(user.id())) {
            return refuse("self", exchange);
        }
        return Mono.zip(account(id), scopes.names())
                .flatMap(before ->
                        change(before.getT1(), before.getT2().getOrDefault(staff, List.of()), form, exchange));
    }

    private Mono<String> change(StaffMember member, List<String> partsBefore, Rights form, ServerWebExchange exchange) {
        Rights before = new Rights(member.role().code(), String.join("，", partsBefore));
        return transaction.transactional(scopes.narrow(member.id(), form.parts())
                .flatMap(unknown -> unknown.isEmpty()
                        ? accounts.changeRole(member.id(), form.wanted())
                                .then(Mono.fromRunnable(() -> AuditLog.tell(
                                        exchange,
                                        "%s: %s → %s".formatted(member.username(), before.inWords(), form.inWords()))))
                                .thenReturn(said("saved"))
                        : refuse("unknown", exchange)));
    }

    /** Finds a staff member who has an account, or fails with 404. */
    private Mono<StaffMember> account(long id) {
        return accounts.find(new StaffId(id))
                .filter(member -> !member.username().isEmpty())
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    private static Mono<String> refuse(String why, ServerWebExchange exchange) {
        AuditLog.tell(exchange, "refused: " + why);
        return Mono.just(said(why));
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
        if (password == null || !PasswordPolicy.isGood(password)) {
            return refuse("weak", exchange);
        }
        return account(id)
                .flatMap(member -> passwords
                        .change(member, password)
                        .then(throttle.forgive(member.username()))
                        .then(Mono.fromRunnable(() -> AuditLog.tell(exchange, member.username()))))
                .thenReturn(said("reset"));
    }

    /** Lets an administrator disable the second factor of a user who has lost their phone. */
    @PostMapping("/inbox/staff/{id}/second-factor/end")
    Mono<String> endSecondFactor(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, ServerWebExchange exchange) {
        return user.id().value() == id
                ? refuse("self", exchange)
                : accounts.changeTotpKey(new StaffId(id), null).thenReturn(said("saved"));
    }

    private static String said(String what) {
        return "redirect:/inbox/staff?said=" + what;
    }
}
