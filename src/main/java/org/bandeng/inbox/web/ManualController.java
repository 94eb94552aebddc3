package org.bandeng.inbox.web;

import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Shows the office's chapters of the manual on one page. They are rendered when it is first opened. */
@Controller
class ManualController {

    private final Mono<List<ManualChapter>> chapters = Mono.fromCallable(ManualRenderer::renderAll)
            .subscribeOn(Schedulers.boundedElastic())
            .cache();

    @GetMapping("/inbox/manual")
    String manual(Model model) {
        model.addAttribute("chapters", chapters);
        return "inbox/manual";
    }
}
