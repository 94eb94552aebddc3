package org.bandeng.setup.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.FirstAccount;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.setup.AccountConnection;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.ui.Form;
import org.bandeng.wechat.AccountQueries;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Takes the official account's credentials. No response contains a secret. The page replaces only its message after a refusal, so
 * what was typed stays in the browser.
 */
@Controller
@RequestMapping(CredentialsController.PAGE)
@RequiredArgsConstructor
class CredentialsController {

    static final String PAGE = "/inbox/setup/account";

    private final AccountConnection connection;
    private final SandboxDataRepository leftovers;
    private final StoredSettings settings;
    private final FirstAccount firstAccount;
    private final WeChatAccount account;
    private final AccountRights rights;

    @GetMapping
    Mono<String> page(Model model) {
        return show(settings.get(WeChatAccount.APP_ID), model);
    }

    @PostMapping
    Mono<String> connect(Form form, ServerWebExchange exchange, Model model) {
        AccountConnection.Request request = new AccountConnection.Request(
                form.value("app-id"),
                form.value("secret"),
                form.value("token"),
                form.value("aes-key"),
                form.has("agreed"),
                SandboxController.choice(form));
        String before = settings.get(WeChatAccount.APP_ID);
        return connection
                .connect(request)
                .doOnNext(refusal -> model.addAttribute("refusal", refusal))
                .map(AccountQueries.Refusal::reason)
                .onErrorResume(ValidationException.class, invalid -> {
                    model.addAttribute("problem", invalid.code());
                    return Mono.just(invalid.code());
                })
                .doOnNext(reason -> AuditLog.setDetail(exchange, "refused: " + reason))
                .flatMap(reason -> show(request.appId(), model))
                .switchIfEmpty(Mono.defer(() -> {
                    AuditLog.setDetail(exchange, before + " → " + request.appId());
                    return connected(exchange, model);
                }));
    }

    /** htmx would follow a redirect by itself, and leave the secrets in the form. */
    private Mono<String> connected(ServerWebExchange exchange, Model model) {
        String next = PAGE + "?said=connected";
        if (!exchange.getRequest().getHeaders().containsHeader("HX-Request")) {
            return Mono.just("redirect:" + next);
        }
        exchange.getResponse().getHeaders().set("HX-Redirect", next);
        return page(model);
    }

    private Mono<String> show(String appId, Model model) {
        return leftovers.find().map(data -> {
            model.addAttribute("appId", appId)
                    .addAttribute("sandbox", settings.isSandbox())
                    .addAttribute("safe", account.credentials().crypto().isPresent())
                    .addAttribute("settings", settings)
                    .addAttribute("address", settings.get(PublicAddress.SETTING).replaceFirst("/+$", ""))
                    .addAttribute("firstPassword", firstAccount.password().isPresent())
                    .addAttribute("rights", rights.status())
                    .addAttribute("data", data);
            return "setup/account";
        });
    }
}
