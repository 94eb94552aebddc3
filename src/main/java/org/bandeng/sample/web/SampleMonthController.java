package org.bandeng.sample.web;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.data.ValidationException;
import org.bandeng.sample.SampleMonthService;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Starts the sample month and shows its progress. */
@Controller
@RequestMapping(SampleMonthController.PAGE)
@RequiredArgsConstructor
class SampleMonthController {
    static final String PAGE = "/inbox/setup/sample";

    private final SampleMonthService sample;

    @GetMapping
    String page(Model model) {
        Optional<Integer> progress = sample.progress();
        progress.ifPresent(percent -> model.addAttribute("percent", percent));
        return progress.isEmpty() && sample.isLoaded() ? "redirect:/inbox" : "sample/month";
    }

    /** Answers with the percentage, or with no content once the load has ended. */
    @GetMapping("/progress")
    ResponseEntity<Integer> progress() {
        return sample.progress()
                .map(ResponseEntity::ok)
                .orElseGet(() -> ResponseEntity.noContent().build());
    }

    @PostMapping
    Mono<String> load(ServerWebExchange exchange) {
        return StaffUser.current()
                .flatMap(user -> sample.start(user.id()))
                .thenReturn("redirect:" + PAGE + "?said=started")
                .onErrorResume(ValidationException.class, refused -> {
                    AuditLog.setDetail(exchange, "refused: " + refused.code());
                    return Mono.just("redirect:" + PAGE + "?problem=" + refused.code());
                });
    }
}
