package org.bandeng.setup.web;

import java.util.HashMap;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.DeliveryAttemptRepository;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ui.Form;
import org.bandeng.wechat.wecom.WeComApi;
import org.bandeng.wechat.wecom.WeComApp;
import org.bandeng.wechat.wecom.WeComException;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Connects an app of 企业微信. No response contains its secret; after a refusal only the page's message is replaced. */
@Controller
@RequestMapping(WeComSetupController.PAGE)
@RequiredArgsConstructor
class WeComSetupController {

    static final String PAGE = "/inbox/setup/wecom";
    private static final int LATEST = 10;

    private final WeComApp app;
    private final WeComApi api;
    private final StoredSettings settings;
    private final OfficeSettings office;
    private final PublicAddress address;
    private final StaffRepository staff;
    private final StaffContacts contacts;
    private final AreaRoleRepository areaRoles;
    private final NotificationService notifications;
    private final DeliveryAttemptRepository attempts;

    @GetMapping
    Mono<String> page(Model model) {
        return Mono.justOrEmpty(app.credentials())
                .filter(any -> app.isReal())
                .flatMap(api::check)
                .doOnNext(name -> model.addAttribute("appName", name))
                .doOnError(WeComException.class, refused -> model.addAttribute("broken", refused))
                .onErrorComplete(WeComException.class)
                .then(show(model));
    }

    @PostMapping
    Mono<String> connect(Form form, ServerWebExchange exchange, Model model) {
        model.addAttribute("typed", Map.of("corp-id", form.value("corp-id"), "agent-id", form.value("agent-id")));
        return Mono.fromSupplier(() -> app.of(
                        value(form, "corp-id", WeComApp.CORP_ID, "[A-Za-z0-9]{6,40}"),
                        value(form, "agent-id", WeComApp.AGENT_ID, "[0-9]{1,10}"),
                        value(form, "secret", WeComApp.SECRET, "[!-~]{6,200}")))
                .delayUntil(api::check)
                .flatMap(given -> save(given.corpId(), given.agentId(), given.secret()))
                .then(Mono.defer(() -> connected(exchange, model)))
                .onErrorResume(
                        ValidationException.class, invalid -> refuse("invalid", invalid.field(), exchange, model))
                .onErrorResume(WeComException.class, refused -> refuse("refused", refused, exchange, model));
    }

    /** The environment wins, and an empty field keeps what is stored. */
    private String value(Form form, String field, String setting, String pattern) {
        String value =
                settings.isFromEnvironment(setting) || !form.has(field) ? settings.get(setting) : form.value(field);
        ValidationException.require(value.matches(pattern), "invalid", field);
        return value;
    }

    /** In another organisation the same user id is somebody else. */
    private Mono<Void> save(String corpId, String agentId, String secret) {
        Map<String, String> values =
                new HashMap<>(Map.of(WeComApp.CORP_ID, corpId, WeComApp.AGENT_ID, agentId, WeComApp.SECRET, secret));
        values.keySet().removeIf(settings::isFromEnvironment);
        boolean same = app.isReal() && corpId.equals(settings.get(WeComApp.CORP_ID));
        return settings.save(values, same ? Mono.empty() : contacts.removeWeComUsers(""))
                .then(areaRoles.refresh());
    }

    /** htmx would follow a redirect by itself, and leave the secret in the form. */
    private Mono<String> connected(ServerWebExchange exchange, Model model) {
        String next = PAGE + "?said=wecom-connected";
        if (!exchange.getRequest().getHeaders().containsHeader("HX-Request")) {
            return Mono.just("redirect:" + next);
        }
        exchange.getResponse().getHeaders().set("HX-Redirect", next);
        return show(model);
    }

    @PostMapping("/end")
    Mono<String> disconnect() {
        return settings.isFromEnvironment(WeComApp.CORP_ID)
                ? Mono.just("redirect:" + PAGE)
                : save("", "", "").thenReturn("redirect:" + PAGE + "?said=wecom-ended");
    }

    /** It goes past the outbox, so that the page can show the platform's answer at once. */
    @PostMapping("/test")
    Mono<String> test(Form form, ServerWebExchange exchange, Model model) {
        String text = notifications.text(Notice.of("wecom-test").with("name", office.name()));
        return contacts.weComUser(new StaffId(form.number("staff")))
                .flatMap(user -> api.sendText(user, text).thenReturn("redirect:" + PAGE + "?said=wecom-sent"))
                .defaultIfEmpty("redirect:" + PAGE)
                .onErrorResume(WeComException.class, refused -> refuse("unsent", refused, exchange, model));
    }

    private Mono<String> refuse(String name, Object why, ServerWebExchange exchange, Model model) {
        AuditLog.setDetail(exchange, "refused");
        model.addAttribute(name, why);
        return show(model);
    }

    private Mono<String> show(Model model) {
        return Mono.fromSupplier(() -> {
            model.addAttribute("settings", settings)
                    .addAttribute("real", app.isReal())
                    .addAttribute("connected", app.isConnected())
                    .addAttribute("hasAddress", address.get().isPresent())
                    .addAttribute("people", contacts.withWeCom().collectList())
                    .addAttribute("names", staff.names())
                    .addAttribute("latest", attempts.latestAppMessages(LATEST).collectList());
            return "setup/wecom";
        });
    }
}
