package org.bandeng.inbox.web;

import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Shows the office's chapters of the manual and their table of contents. They are rendered when it is first opened. */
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

    @GetMapping("/inbox/manual/{name}")
    Mono<String> chapter(@PathVariable String name, Model model) {
        return chapters.flatMapIterable(all -> all)
                .filter(chapter -> chapter.name().equals(name))
                .next()
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .map(chapter -> manual(model.addAttribute("shown", chapter)));
    }
}
