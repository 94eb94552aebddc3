package org.bandeng.reporting.web;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.data.Coded;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.reporting.FigureQuery;
import org.bandeng.reporting.FiguresService;
import org.bandeng.reporting.ReportPeriod;
import org.bandeng.reporting.WordWriter;
import org.bandeng.reporting.WorkReport;
import org.bandeng.reporting.WorkReportService;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ui.Times;
import org.springframework.context.MessageSource;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** 周报, 月报 and 年报: the work report as a printable page and as a Word file. */
@Controller
@RequiredArgsConstructor
class WorkReportController {

    private static final MediaType DOCX =
            MediaType.parseMediaType("application/vnd.openxmlformats-officedocument.wordprocessingml.document");

    private final WorkReportService reports;
    private final WordWriter word;
    private final FiguresService figures;
    private final AccessService access;
    private final MessageSource messages;
    private final Times times;

    /**
     * Shows the report.
     *
     * @param of any day of the period
     * @param without the numbers of tickets that must not become cases
     */
    @GetMapping("/inbox/figures/{unit:week|month|year}")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String unit,
            @RequestParam(defaultValue = "") String of,
            @RequestParam(defaultValue = "") List<String> without,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale,
            Model model) {
        Optional<ReportPeriod> asked = period(unit, of);
        Set<TicketNumber> rejected = numbers(without);
        model.addAttribute("badDay", asked.isEmpty() && !of.isBlank())
                .addAttribute(
                        "without",
                        rejected.stream().map(TicketNumber::toString).sorted().collect(Collectors.joining(",")));
        return Mono.justOrEmpty(asked)
                .switchIfEmpty(usual(user, unit))
                .flatMap(period -> part(user, period, parameters)
                        .map(part -> model.addAttribute("period", period)
                                .addAttribute("part", part)
                                .addAttribute("report", make(user, part, period, rejected, locale))))
                .thenReturn("inbox/work-report")
                .doOnError(ValidationException.class, refused -> model.addAttribute("refusal", refused.code()))
                .onErrorReturn(ValidationException.class, "inbox/figure-tickets");
    }

    /** A day that cannot be read leads to the page, which says so. */
    @GetMapping("/inbox/figures/{unit:week|month|year}.docx")
    Mono<ResponseEntity<byte[]>> file(
            @AuthenticationPrincipal StaffUser user,
            @PathVariable String unit,
            @RequestParam(defaultValue = "") String of,
            @RequestParam(defaultValue = "") List<String> without,
            @RequestParam MultiValueMap<String, String> parameters,
            Locale locale) {
        return (of.isBlank() ? usual(user, unit) : Mono.justOrEmpty(period(unit, of)))
                .flatMap(period -> part(user, period, parameters)
                        .flatMap(part -> make(user, part, period, numbers(without), locale))
                        .flatMap(report -> word.write(report, locale)
                                .map(bytes -> download(report.title() + " " + period.first(), bytes))))
                .defaultIfEmpty(ResponseEntity.status(HttpStatus.SEE_OTHER)
                        .header(HttpHeaders.LOCATION, "/inbox/figures/" + unit + "?of=unreadable")
                        .build());
    }

    @ExceptionHandler
    ResponseEntity<String> refused(ValidationException problem, Locale locale) {
        return SpreadsheetDownloads.refusal(messages.getMessage("rejected." + problem.code(), null, locale));
    }

    private Mono<PartFilter> part(StaffUser user, ReportPeriod period, MultiValueMap<String, String> parameters) {
        FigureQuery query = new FigureForm(parameters).partQuery(period.days());
        return access.visibilityOf(user)
                .flatMap(visibility -> figures.jurisdiction(visibility.scope(), query))
                .map(reader -> new PartFilter(reader, query));
    }

    private Mono<WorkReport> make(
            StaffUser user, PartFilter part, ReportPeriod period, Set<TicketNumber> without, Locale locale) {
        return reports.make(user, part.reader(), period, part.query().only(), without, locale);
    }

    private static ResponseEntity<byte[]> download(String name, byte[] bytes) {
        return ResponseEntity.ok()
                .contentType(DOCX)
                .headers(headers -> headers.setContentDisposition(ContentDisposition.attachment()
                        .filename(name + ".docx", StandardCharsets.UTF_8)
                        .build()))
                .body(bytes);
    }

    /** Returns empty if the day is no date. */
    private static Optional<ReportPeriod> period(String unit, String day) {
        try {
            return Optional.of(day.strip())
                    // A year with a sign parses too, and may be beyond what PostgreSQL stores.
                    .filter(text -> text.startsWith("2"))
                    .map(text -> new ReportPeriod(unitOf(unit), LocalDate.parse(text)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Mono<ReportPeriod> usual(StaffUser user, String unit) {
        return reports.usualPeriod(user, new ReportPeriod(unitOf(unit), times.today()));
    }

    private static ReportPeriod.Unit unitOf(String code) {
        return Coded.find(ReportPeriod.Unit.class, code).orElseThrow();
    }

    private static Set<TicketNumber> numbers(List<String> texts) {
        return texts.stream().flatMap(text -> TicketNumber.parse(text).stream()).collect(Collectors.toSet());
    }
}
