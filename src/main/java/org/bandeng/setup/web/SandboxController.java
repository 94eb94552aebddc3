package org.bandeng.setup.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.data.ValidationException;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Deletes what the sandbox has left, apart from connecting an account: that may have happened in the environment. */
@Controller
@RequestMapping("/inbox/setup/sandbox")
@RequiredArgsConstructor
class SandboxController {

    private final SandboxDataRepository leftovers;
    private final SandboxCleanup cleanup;

    @GetMapping
    Mono<String> page(Model model) {
        return leftovers
                .find()
                .doOnNext(data -> model.addAttribute("data", data))
                .thenReturn("setup/sandbox");
    }

    @PostMapping
    Mono<String> delete(Form form, ServerWebExchange exchange) {
        ValidationException.require(form.has("agreed"), "sandbox-agree", "agreed");
        AuditLog.setDetail(exchange, choice(form).toString());
        return leftovers
                .find()
                .flatMap(data -> cleanup.delete(data, choice(form)))
                .thenReturn("redirect:/inbox/setup/sandbox");
    }

    static SandboxCleanup.Choice choice(Form form) {
        return new SandboxCleanup.Choice(form.has("demo"), form.has("entered"));
    }
}
