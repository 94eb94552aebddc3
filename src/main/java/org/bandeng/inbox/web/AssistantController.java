package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.StaffAssistant;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Mono;

/** Shows a draft or a summary above the reply form. */
@Controller
@RequiredArgsConstructor
class AssistantController {

    private final StaffAssistant assistant;

    @PostMapping("/inbox/residents/{id}/assistant/{what:draft|summary}")
    Mono<String> suggest(
            @AuthenticationPrincipal StaffUser user, @PathVariable long id, @PathVariable String what, Model model) {
        ResidentId resident = new ResidentId(id);
        return (what.equals("draft") ? assistant.draft(resident, user) : assistant.summary(resident, user))
                .map(suggestion -> model.addAttribute("suggestion", suggestion))
                .onErrorResume(ValidationException.class, none -> Mono.just(model.addAttribute("refusal", none.code())))
                .thenReturn("assistant/parts :: suggestion");
    }
}
