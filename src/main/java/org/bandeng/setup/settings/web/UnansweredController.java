package org.bandeng.setup.settings.web;

import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

/** Serves the page of answers at the address of its first section. */
@Controller
@RequiredArgsConstructor
class UnansweredController {

    private final SettingsController settings;

    @GetMapping("/inbox/faq/unanswered")
    Mono<String> page(@AuthenticationPrincipal StaffUser user, Locale language, Model model) {
        return settings.page(user, "faq", 0, language, model);
    }
}
