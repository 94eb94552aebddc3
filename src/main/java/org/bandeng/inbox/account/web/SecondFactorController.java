package org.bandeng.inbox.account.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.Reauthentication;
import org.bandeng.account.StaffUser;
import org.bandeng.account.TotpService;
import org.bandeng.account.web.RequiredSecondFactorFilter;
import org.bandeng.community.StaffRepository;
import org.bandeng.ui.QrPicture;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import reactor.core.publisher.Mono;

/** Lets users enable and disable their own second factor (两步验证), a TOTP code from their phone. */
@Controller
@RequiredArgsConstructor
class SecondFactorController {

    private static final String VIEW = "inbox/second-factor";

    /** The session attribute for the key being set up. The key takes effect only after the user enters a valid code. */
    private static final String PENDING = "second-factor-key";

    private final StaffRepository accounts;
    private final TotpService secondFactor;
    private final RequiredSecondFactorFilter required;
    private final Reauthentication reauthentication;

    /** The submitted form fields. */
    record CredentialsForm(@Nullable String code, @Nullable String password) {

        String typedCode() {
            return code == null ? "" : code;
        }

        String typedPassword() {
            return password == null ? "" : password;
        }
    }

    @GetMapping("/inbox/account/second-factor")
    Mono<String> page(@AuthenticationPrincipal StaffUser user, WebSession session, Model model) {
        model.addAttribute("missing", required.isMissing(user));
        return accounts.totpKey(user.id()).hasElement().map(begun -> {
            model.addAttribute("begun", begun);
            if (!begun) {
                byte[] key = pendingKey(session);
                model.addAttribute("qr", QrPicture.of(TotpService.provisioningUri(key, user.getUsername())));
                model.addAttribute("key", TotpService.base32(key));
            }
            return VIEW;
        });
    }

    private byte[] pendingKey(WebSession session) {
        byte[] key = session.getAttribute(PENDING);
        if (key != null) {
            return key;
        }
        byte[] made = secondFactor.generateKey();
        session.getAttributes().put(PENDING, made);
        return made;
    }

    @PostMapping("/inbox/account/second-factor")
    Mono<String> enable(
            @AuthenticationPrincipal StaffUser user,
            WebSession session,
            @ModelAttribute CredentialsForm typed,
            ServerWebExchange exchange) {
        byte[] key = session.getAttribute(PENDING);
        if (key == null || !secondFactor.isValid(key, typed.typedCode())) {
            return refuse("wrong", exchange);
        }
        // An unattended page must not let a stranger replace the user's second factor.
        return accounts.totpKey(user.id())
                .hasElement()
                .flatMap(begun -> begun
                        ? refuse("wrong", exchange)
                        : reauthentication
                                .check(user, typed.typedPassword(), exchange)
                                .flatMap(result -> change(user, key, "redirect:/login?factor", result, exchange)));
    }

    /** Disables the second factor after checking the password and the code. Users who lack either need an administrator. */
    @PostMapping("/inbox/account/second-factor/end")
    Mono<String> disable(
            @AuthenticationPrincipal StaffUser user,
            @ModelAttribute CredentialsForm typed,
            ServerWebExchange exchange) {
        return reauthentication
                .check(user, typed.typedPassword(), typed.typedCode(), exchange)
                .flatMap(result -> change(user, null, "redirect:/login?changed", result, exchange));
    }

    private Mono<String> change(
            StaffUser user,
            byte @Nullable [] key,
            String done,
            Reauthentication.Result result,
            ServerWebExchange exchange) {
        return result == Reauthentication.Result.RIGHT
                ? accounts.changeTotpKey(user.id(), key)
                        .then(AccountController.auditAndLogOut(exchange))
                        .thenReturn(done)
                : refuse(result.code(), exchange);
    }

    private static Mono<String> refuse(String why, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, "refused: " + why);
        return Mono.just("redirect:/inbox/account/second-factor?said=" + why);
    }
}
