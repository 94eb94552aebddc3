package org.bandeng.knowledge.web;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.Uploads;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.community.Owner;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.NamedOwners;
import org.bandeng.knowledge.document.Document;
import org.bandeng.knowledge.document.DocumentIndexes;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.knowledge.reader.DocumentReader;
import org.bandeng.knowledge.reader.DocumentText;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.SampleQuestions;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.ui.Form;
import org.bandeng.ui.OwnerChoices;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Lists, shows, adds, replaces and deletes documents. */
@Controller
@RequestMapping("/inbox/documents")
@RequiredArgsConstructor
class DocumentController {

    private static final int LONGEST_TITLE = 40;
    private static final String ONE = "/{id:[1-9][0-9]{0,17}}";

    private final DocumentService documents;
    private final ImportLimiter imports;
    private final PublishedDialogs dialogs;
    private final AuditLog audit;

    /** Documents wait in this queue, which drops one whose sender gives up. A thread that waited for it would keep its bytes. */
    private final Scheduler reading = Schedulers.newBoundedElastic(1, 1_000, "documents");

    /**
     * A question and what the bot would quote.
     *
     * @param found null if no passage is sure
     */
    record Trial(String question, @Nullable Passage found) {
        static Trial of(String question, DocumentIndexes indexes, List<Owner> owners) {
            return new Trial(question, indexes.find(owners, question).orElse(null));
        }
    }

    /** Shows the list, and what the bot would quote to an owner's residents for a question if one is given. */
    @GetMapping
    Mono<String> list(
            @RequestParam(defaultValue = "") String question,
            @RequestParam(defaultValue = "") String owner,
            OwnerChoices choices,
            Model model) {
        DocumentOwners owners = owners(choices);
        Owner tried = choices.find(owner).or(() -> owners.forTitle("")).orElse(Owner.EVERYBODY);
        model.addAttribute("documents", documents.all())
                .addAttribute("today", documents.today())
                .addAttribute("documentOwners", owners)
                .addAttribute("editable", !choices.allowed().isEmpty())
                .addAttribute("tried", tried.code());
        return documents
                .indexes()
                .publishOn(Schedulers.parallel())
                .doOnNext(indexes -> model.addAttribute("trial", Trial.of(question, indexes, owners.around(tried))))
                .thenReturn("document/list");
    }

    /** Returns the code of the owner that an upload with this title would get, so that the form can show it; empty if it is in doubt. */
    @GetMapping("/owner")
    @ResponseBody
    String ownerFor(@RequestParam(defaultValue = "") String title, OwnerChoices choices) {
        return owners(choices)
                .forTitle(Excerpt.start(title, LONGEST_TITLE))
                .map(Owner::code)
                .orElse("");
    }

    /** Shows a document, with what the bot would quote for a few questions about it and for the one that is given. */
    @GetMapping(ONE)
    Mono<String> page(
            @PathVariable long id,
            @RequestParam(defaultValue = "") String question,
            OwnerChoices choices,
            Model model) {
        return documents
                .find(id)
                .switchIfEmpty(notFound())
                .zipWith(documents.indexes())
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(both -> {
                    Document document = both.getT1();
                    List<Passage> passages = document.passages();
                    List<Owner> around = owners(choices).around(document.owner());
                    model.addAttribute("document", document)
                            .addAttribute("today", documents.today())
                            .addAttribute("documentOwners", owners(choices))
                            .addAttribute("editable", choices.allows(document.owner()))
                            .addAttribute("passages", passages)
                            .addAttribute(
                                    "samples",
                                    SampleQuestions.of(passages).stream()
                                            .map(each -> Trial.of(each, both.getT2(), around))
                                            .toList())
                            .addAttribute("trial", Trial.of(question, both.getT2(), around));
                })
                .thenReturn("document/page");
    }

    @PostMapping({"", "/file"})
    Mono<String> add(Form form, OwnerChoices choices, ServerWebExchange exchange, Model model) {
        return choices.allowed().isEmpty() ? forbidden(exchange) : store(null, form, choices, exchange, model);
    }

    @PostMapping({ONE, ONE + "/file"})
    Mono<String> replace(
            @PathVariable long id, Form form, OwnerChoices choices, ServerWebExchange exchange, Model model) {
        return editable(id, choices, exchange)
                .switchIfEmpty(notFound())
                .flatMap(old -> store(old, form, choices, exchange, model));
    }

    private Mono<String> store(
            @Nullable Document old, Form form, OwnerChoices choices, ServerWebExchange exchange, Model model) {
        LocalDate until = form.has("until") ? form.parsed("until", LocalDate::parse) : null;
        ValidationException.require(until == null || until.getYear() / 1000 == 2, "invalid", "until");
        if (imports.isBusy()) {
            // The heap has no room for a large import and a large document at once.
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        return exchange.getMultipartData().flatMap(parts -> {
            FilePart file = parts.getFirst("file") instanceof FilePart part ? Uploads.chosen(part) : null;
            String title = title(form, file);
            Optional<Owner> owner = form.has("owner")
                    ? Optional.of(choices.require(form.value("owner")))
                    : Optional.ofNullable(old)
                            .map(Document::owner)
                            .or(() -> owners(choices).forTitle(title));
            boolean checked = form.has("owner") || (old == null ? choices.isOffered() : old.ownerChecked());
            return content(form, file).flatMap(read -> {
                Document document = Document.draft(
                        old == null ? 0 : old.id(), title, read.text(), until, owner.orElse(Owner.EVERYBODY), checked);
                if (read.warnings().isEmpty() && owner.isPresent()) {
                    return save(document, exchange).map(saved -> "redirect:/inbox/documents/" + saved + "?said=saved");
                }
                // Nothing is stored until staff send the text back.
                exchange.getResponse().setStatusCode(HttpStatus.UNPROCESSABLE_CONTENT);
                model.addAttribute("document", document)
                        .addAttribute("warnings", read.warnings())
                        .addAttribute("ownerInDoubt", owner.isEmpty());
                return Mono.just("document/review");
            });
        });
    }

    /** Gives a document to another owner, and leaves its text as it is. */
    @PostMapping(ONE + "/owner")
    Mono<String> changeOwner(@PathVariable long id, Form form, OwnerChoices choices, ServerWebExchange exchange) {
        Owner owner = choices.require(form.value("owner"));
        return editable(id, choices, exchange)
                .switchIfEmpty(notFound())
                .flatMap(old ->
                        save(Document.draft(id, old.title(), old.content(), old.validUntil(), owner, true), exchange))
                .thenReturn("redirect:/inbox/documents?said=saved");
    }

    @PostMapping(ONE + "/delete")
    Mono<String> delete(@PathVariable long id, OwnerChoices choices, ServerWebExchange exchange) {
        return editable(id, choices, exchange)
                .flatMap(_ -> documents.delete(id))
                .doOnNext(title -> AuditLog.setDetail(exchange, title))
                .thenReturn("redirect:/inbox/documents");
    }

    private Mono<Long> save(Document document, ServerWebExchange exchange) {
        return documents
                .save(document)
                .switchIfEmpty(notFound())
                .doOnNext(_ -> AuditLog.setDetail(exchange, document.title()));
    }

    /** Returns empty if the document is gone. */
    private Mono<Document> editable(long id, OwnerChoices choices, ServerWebExchange exchange) {
        return choices.allowed().isEmpty()
                ? forbidden(exchange)
                : documents
                        .find(id)
                        .flatMap(found -> choices.allows(found.owner()) ? Mono.just(found) : forbidden(exchange));
    }

    private <T> Mono<T> forbidden(ServerWebExchange exchange) {
        return audit.recordAccessDenied(exchange)
                .then(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)));
    }

    private DocumentOwners owners(OwnerChoices choices) {
        return new DocumentOwners(choices, new NamedOwners(dialogs.release(), choices.owners()));
    }

    /** A file without a title takes its name. */
    private static String title(Form form, @Nullable FilePart file) {
        String name = file == null ? "" : file.filename().replaceFirst("\\.\\w{1,5}$", "");
        String title = form.has("title") ? form.text("title", LONGEST_TITLE) : Markup.strip(name);
        String line = title.replaceAll("[\\s\\p{C}]+", " ").strip();
        ValidationException.require(!line.isEmpty(), "required", "title");
        return Excerpt.start(line, LONGEST_TITLE);
    }

    private Mono<DocumentText> content(Form form, @Nullable FilePart file) {
        if (file == null) {
            // The form's own getters would remove the tabs and tags that make a table.
            String pasted = Objects.requireNonNullElse(form.fields().getFirst("content"), "");
            return Mono.just(pasted)
                    .map(text -> form.has("reviewed") ? DocumentReader.readReviewed(text) : DocumentReader.read(text))
                    .map(text -> new DocumentText(text, List.of()))
                    .subscribeOn(reading);
        }
        return Uploads.read(file, DocumentReader.MAX_FILE_BYTES)
                .onErrorResume(DataBufferLimitException.class, large -> ValidationException.error("document-too-large"))
                .publishOn(reading)
                .map(bytes -> DocumentReader.read(file.filename(), bytes));
    }

    private static <T> Mono<T> notFound() {
        return Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
