package org.bandeng.directory.web;

import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.ui.Form;
import org.bandeng.wechat.wecom.WeComApi;
import org.bandeng.wechat.wecom.WeComApp;
import org.bandeng.wechat.wecom.WeComException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Changes a colleague's telephone number and their user in 企业微信. */
@Controller
@RequiredArgsConstructor
class StaffContactController {

    private final StaffContacts contacts;
    private final AreaRoleRepository areaRoles;
    private final WeComApp app;
    private final WeComApi api;
    private final StaffController people;

    @PostMapping("/inbox/staff/{id}/contact")
    Mono<String> save(@PathVariable long id, Form form, ServerWebExchange exchange, Model model) {
        return contacts.of(List.of(new StaffId(id)))
                .next()
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .flatMap(before -> save(before, form)
                        .thenReturn("redirect:/inbox/staff?said=saved")
                        .onErrorMap(
                                DuplicateKeyException.class, taken -> new ValidationException("wecom-taken", "wecom"))
                        .doOnError(
                                ValidationException.class,
                                invalid -> model.addAttribute("contactProblem", invalid.code()))
                        .doOnError(WeComException.class, refused -> model.addAttribute("refused", refused))
                        .onErrorResume(
                                problem -> problem instanceof ValidationException || problem instanceof WeComException,
                                problem -> {
                                    AuditLog.setDetail(exchange, "refused");
                                    model.addAttribute(
                                            "edited",
                                            new StaffContacts.Contact(
                                                    before.id(),
                                                    before.name(),
                                                    form.value("phone"),
                                                    form.value("wecom")));
                                    return people.fill(before.name(), model).thenReturn("inbox/staff");
                                }));
    }

    private Mono<Void> save(StaffContacts.Contact before, Form form) {
        return Mono.fromSupplier(() -> form.has("phone")
                        ? StaffContacts.numberIn(form.value("phone"))
                                .orElseThrow(() -> new ValidationException("phone", "phone"))
                        : "")
                .delayUntil(
                        phone -> userOf(before, phone, form).flatMap(user -> contacts.saveWeComUser(before.id(), user)))
                .flatMap(phone -> contacts.savePhones(Map.of(before.id(), phone)))
                .then(areaRoles.refresh());
    }

    /** Returns empty if the user stays as it is. */
    private Mono<String> userOf(StaffContacts.Contact before, String phone, Form form) {
        String typed = form.value("wecom");
        if (app.isConnected() && form.has("find")) {
            ValidationException.require(phone.startsWith("1"), "mobile", "phone");
            return api.findUserByMobile(phone);
        }
        if (!form.fields().containsKey("wecom") || typed.equals(before.weComUser())) {
            return Mono.empty();
        }
        // As a recipient, "@all" and "a|b" would mean several people.
        ValidationException.require(typed.isEmpty() || typed.matches("[A-Za-z0-9][\\w@.-]{0,63}"), "wecom", "wecom");
        return typed.isEmpty() ? Mono.just("") : api.findUser(typed);
    }
}
