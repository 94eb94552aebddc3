package org.bandeng.knowledge.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.Uploads;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.document.Document;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.knowledge.reader.DocumentReader;
import org.bandeng.knowledge.reader.DocumentText;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.SampleQuestions;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.ui.Form;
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

    /** Documents wait in this queue, which drops one whose sender gives up. A thread that waited for it would keep its bytes. */
    private final Scheduler reading = Schedulers.newBoundedElastic(1, 1_000, "documents");

    /**
     * A question and what the bot would quote.
     *
     * @param found null if no passage is sure
     */
    record Trial(String question, @Nullable Passage found) {
        static Trial of(String question, PassageIndex index) {
            return new Trial(question, index.find(question).orElse(null));
        }
    }

    /** Shows the list, and what the bot would quote for a question if one is given. */
    @GetMapping
    String list(@RequestParam(defaultValue = "") String question, Model model) {
        model.addAttribute("documents", documents.all())
                .addAttribute("today", documents.today())
                .addAttribute(
                        "trial",
                        documents.index().publishOn(Schedulers.parallel()).map(index -> Trial.of(question, index)));
        return "document/list";
    }

    /** Shows a document, with what the bot would quote for a few questions about it and for the one that is given. */
    @GetMapping(ONE)
    Mono<String> page(@PathVariable long id, @RequestParam(defaultValue = "") String question, Model model) {
        return documents
                .find(id)
                .switchIfEmpty(notFound())
                .zipWith(documents.index())
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(both -> {
                    List<Passage> passages = both.getT1().passages();
                    PassageIndex index = both.getT2();
                    model.addAttribute("document", both.getT1())
                            .addAttribute("today", documents.today())
                            .addAttribute("passages", passages)
                            .addAttribute(
                                    "samples",
                                    SampleQuestions.of(passages).stream()
                                            .map(each -> Trial.of(each, index))
                                            .toList())
                            .addAttribute("trial", Trial.of(question, index));
                })
                .thenReturn("document/page");
    }

    @PostMapping({"", "/file"})
    Mono<String> add(Form form, ServerWebExchange exchange, Model model) {
        return replace(0, form, exchange, model);
    }

    @PostMapping({ONE, ONE + "/file"})
    Mono<String> replace(@PathVariable long id, Form form, ServerWebExchange exchange, Model model) {
        LocalDate until = form.has("until") ? form.parsed("until", LocalDate::parse) : null;
        ValidationException.require(until == null || until.getYear() / 1000 == 2, "invalid", "until");
        if (imports.isBusy()) {
            // The heap has no room for a large import and a large document at once.
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        return exchange.getMultipartData().flatMap(parts -> {
            FilePart file = parts.getFirst("file") instanceof FilePart part ? Uploads.chosen(part) : null;
            String title = title(form, file);
            return content(form, file).flatMap(read -> {
                if (!read.warnings().isEmpty()) {
                    // Nothing is stored until staff send the text back.
                    exchange.getResponse().setStatusCode(HttpStatus.UNPROCESSABLE_CONTENT);
                    model.addAttribute("document", new Document(id, title, read.text(), until, Instant.EPOCH))
                            .addAttribute("warnings", read.warnings());
                    return Mono.just("document/review");
                }
                return documents
                        .save(id, title, read.text(), until)
                        .switchIfEmpty(notFound())
                        .doOnNext(saved -> AuditLog.setDetail(exchange, title))
                        .map(saved -> "redirect:/inbox/documents/" + saved + "?said=saved");
            });
        });
    }

    @PostMapping(ONE + "/delete")
    Mono<String> delete(@PathVariable long id, ServerWebExchange exchange) {
        return documents
                .delete(id)
                .doOnNext(title -> AuditLog.setDetail(exchange, title))
                .thenReturn("redirect:/inbox/documents");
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
