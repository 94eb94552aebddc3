package org.bandeng.setup.web;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.Owner;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ui.Form;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Takes the answers to the twenty things that residents ask most. */
@Controller
@RequestMapping("/inbox/setup/facts")
@RequiredArgsConstructor
class FactsController {

    private final StoredSettings settings;
    private final OfficeSettings office;
    private final PublishedDialogs dialogs;

    @GetMapping
    String page(Model model) {
        return show(fields(office.facts()::get), office.facts().hasExamples(), model);
    }

    /** Saves all fields or none. A refused form comes back as it was typed. */
    @PostMapping
    Mono<String> save(Form form, ServerWebExchange exchange, Model model) {
        OfficeFacts facts = office.facts();
        Function<Fact, Boolean> sent = fact -> form.fields().containsKey(fact.code());
        List<FactField> fields = fields(fact -> sent.apply(fact) ? FactField.typed(fact, form) : facts.get(fact));
        // The form says whether it showed examples: the account may have been connected since.
        boolean amongExamples = form.has("examples");
        if (fields.stream().anyMatch(field -> !field.problem().isEmpty())) {
            return Mono.just(show(fields, amongExamples, model.addAttribute("problem", "facts")));
        }
        Map<String, String> values = fields.stream()
                .filter(field -> sent.apply(field.fact()) && !field.calendar() && !field.fixed())
                .collect(Collectors.toMap(
                        field -> facts.settingOf(field.fact()),
                        field -> amongExamples ? facts.amongExamples(field.fact(), field.value()) : field.value()));
        AuditLog.setDetail(
                exchange,
                values.keySet().stream()
                        .filter(setting -> !settings.get(setting).equals(values.get(setting)))
                        .sorted()
                        .collect(Collectors.joining("; ")));
        return settings.save(values).thenReturn("redirect:/inbox/setup/facts?said=saved");
    }

    private List<FactField> fields(Function<Fact, String> values) {
        OfficeFacts facts = office.facts();
        return Stream.of(Fact.values())
                .map(fact -> {
                    if (facts.isInCalendar(fact)) {
                        return new FactField(fact, dialogs.release().calendar().formatWeeklyHours(), true, false, "");
                    }
                    boolean fixed = settings.isFromEnvironment(facts.settingOf(fact));
                    String value = values.apply(fact);
                    return new FactField(fact, value, false, fixed, fixed ? "" : FactField.problemWith(fact, value));
                })
                .toList();
    }

    private String show(List<FactField> fields, boolean examples, Model model) {
        model.addAttribute("fields", fields)
                .addAttribute("owner", Owner.EVERYBODY)
                .addAttribute("examples", examples)
                .addAttribute("ownHours", dialogs.release().hasOwnHours(office));
        return "setup/facts";
    }
}
