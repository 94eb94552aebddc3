package org.bandeng.directory.web;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.web.Uploads;
import org.bandeng.directory.register.ColumnChoices;
import org.bandeng.directory.register.RegisterImportService;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.spreadsheet.Spreadsheets;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.MediaType;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Imports the household register, after a preview. */
@Controller
@RequiredArgsConstructor
@RequestMapping("/inbox/households")
class RegisterController {

    private static final String VIEW = "household/import";
    private static final int MAX_ROWS = 200;
    private static final int MAX_NAME_LENGTH = 30;

    private final RegisterImportService registers;
    private final ImportLimiter limiter;

    @GetMapping
    String page(
            @RequestParam(required = false) @Nullable Long flats,
            @RequestParam(defaultValue = "0") long people,
            Model model) {
        model.addAttribute("importedFlats", flats).addAttribute("importedPeople", people);
        return VIEW;
    }

    @PostMapping(value = "/upload", consumes = MediaType.MULTIPART_FORM_DATA_VALUE)
    Mono<String> preview(@RequestPart("file") FilePart file, Form form, Model model) {
        String compound = CellText.oneLine(form.optional("compound", MAX_NAME_LENGTH));
        ColumnChoices choices = new ColumnChoices(form.fields().getOrDefault("column", List.of()));
        model.addAttribute("compound", compound)
                .addAttribute("choices", choices)
                .addAttribute("limit", MAX_ROWS);
        return Uploads.read(file, Spreadsheets.MAX_BYTES)
                .onErrorMap(DataBufferLimitException.class, large -> Spreadsheets.tooLarge())
                .flatMap(bytes ->
                        registers.preview(bytes, compound, choices, form.user().id()))
                .as(limiter::run)
                .doOnNext(preview -> model.addAttribute("preview", preview)
                        .addAttribute(
                                "rows",
                                preview.register().households().entrySet().stream()
                                        .limit(MAX_ROWS)
                                        .toList()))
                .doOnError(UnreadableSpreadsheetException.class, problem -> model.addAttribute("unreadable", problem))
                .onErrorComplete(UnreadableSpreadsheetException.class)
                .thenReturn(VIEW);
    }

    @PostMapping("/import")
    Mono<String> importPreviewed(Form form, ServerWebExchange exchange, Model model) {
        return registers
                .importPending(form.text("token", 36), form.user().id(), !form.has("partial"), form.has("replace"))
                .as(limiter::run)
                .map(register -> {
                    String counts =
                            "flats=%d&people=%d".formatted(register.households().size(), register.people());
                    AuditLog.setDetail(exchange, counts + (form.has("replace") ? " replace" : ""));
                    return "redirect:/inbox/households?" + counts;
                })
                .doOnError(UnreadableSpreadsheetException.class, busy -> model.addAttribute("unreadable", busy))
                .onErrorReturn(UnreadableSpreadsheetException.class, VIEW);
    }
}
