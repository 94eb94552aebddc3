package org.bandeng.inbox.account.web;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.AuditLog;
import org.bandeng.account.PasswordPolicy;
import org.bandeng.account.Reauthentication;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Lets users change their own password. A change ends all their sessions. */
@Controller
@RequiredArgsConstructor
@Slf4j
class AccountController {

    private final StaffRepository accounts;
    private final PasswordService passwords;
    private final Reauthentication reauthentication;

    record NewPassword(
            @Nullable String current,
            @Nullable String password,
            @Nullable String repeated) {}

    @GetMapping("/inbox/account")
    String account() {
        return "inbox/account";
    }

    @PostMapping("/inbox/account")
    Mono<String> changePassword(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute NewPassword form, ServerWebExchange exchange) {
        String password = form.password();
        if (password == null || !PasswordPolicy.isStrong(password)) {
            return refuse("weak", exchange);
        }
        if (!password.equals(form.repeated())) {
            return refuse("different", exchange);
        }
        String current = form.current() == null ? "" : form.current();
        return reauthentication
                .check(user, current, exchange)
                .flatMap(result -> result == Reauthentication.Result.RIGHT
                        ? change(user, password, exchange)
                        : refuse(result.code(), exchange));
    }

    private static Mono<String> refuse(String why, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, "refused: " + why);
        return Mono.just("redirect:/inbox/account?said=" + why);
    }

    private Mono<String> change(StaffUser user, String password, ServerWebExchange exchange) {
        return accounts.find(user.id())
                .flatMap(member -> passwords.change(member, password))
                .then(auditAndLogOut(exchange))
                .thenReturn("redirect:/login?changed");
    }

    /** Follows a change of the user's own credentials. That revokes the session even if Redis fails to delete it. */
    static Mono<Void> auditAndLogOut(ServerWebExchange exchange) {
        return AuditLog.writePending(exchange)
                .then(exchange.getSession()
                        .flatMap(WebSession::invalidate)
                        .doOnError(problem -> log.warn("An ended session could not be deleted", problem))
                        .onErrorComplete());
    }
}
