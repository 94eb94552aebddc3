package org.bandeng.knowledge.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.knowledge.NamedOwners;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Lets the inbox say how many documents are for everybody, although their titles name an estate. */
@ControllerAdvice
@RequiredArgsConstructor
class DocumentHintsAdvice {

    private final DocumentService documents;
    private final OwnerRepository owners;
    private final PublishedDialogs dialogs;

    @ModelAttribute
    void populate(ServerHttpRequest request, Model model) {
        if (request.getPath().value().equals("/inbox")) {
            model.addAttribute("proposedDocuments", owners.current().flatMap(this::count));
        }
    }

    private Mono<Long> count(Owners all) {
        NamedOwners names = new NamedOwners(dialogs.release(), all);
        return all.directory().hasSeveralEstates()
                ? documents
                        .uncheckedTitles()
                        .filter(title -> !names.in(title).isEmpty())
                        .count()
                : Mono.just(0L);
    }
}
