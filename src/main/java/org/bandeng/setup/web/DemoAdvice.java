package org.bandeng.setup.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.setup.SandboxDataRepository;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Lets the pages on which an office enters its own places offer to remove the demo's. */
@ControllerAdvice(basePackages = "org.bandeng.directory.web")
@RequiredArgsConstructor
class DemoAdvice {

    private final SandboxDataRepository leftovers;

    @ModelAttribute("demoPresent")
    Mono<Boolean> demoPresent() {
        return leftovers.find().map(data -> data.demo().isPresent());
    }
}
