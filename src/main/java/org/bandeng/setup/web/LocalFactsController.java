package org.bandeng.setup.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Owner;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.community.Place;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.ui.Form;
import org.bandeng.ui.OwnerChoices;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Takes the everyday facts of one estate or organisation. */
@Controller
@RequestMapping("/inbox/facts")
@RequiredArgsConstructor
class LocalFactsController {

    private final OwnerRepository repository;
    private final OfficeSettings office;
    private final TransactionalOperator transaction;

    /** Without an owner, it shows the user's own organisation or first estate. */
    @GetMapping
    String page(
            @RequestParam(defaultValue = "") String owner,
            OwnerChoices choices,
            @AuthenticationPrincipal StaffUser user,
            Model model) {
        if (user.isAdmin() && (owner.isEmpty() || owner.equals(Owner.EVERYBODY.code()))) {
            return "redirect:/inbox/setup/facts";
        }
        List<Owner> own = choices.withoutEverybody().allowed();
        Owner shown = choices.withoutEverybody()
                .require(owner.isEmpty() && !own.isEmpty() ? own.getFirst().code() : owner);
        return show(shown, fields(shown, choices.owners(), fact -> Optional.empty()), choices, model);
    }

    /** Saves all fields or none. A refused form comes back as it was typed. */
    @PostMapping
    Mono<String> save(Form form, OwnerChoices choices, ServerWebExchange exchange, Model model) {
        Owners owners = choices.owners();
        Owner owner = choices.withoutEverybody().require(form.value("owner"));
        List<FactField> fields = fields(
                owner,
                owners,
                fact -> Optional.of(FactField.typed(fact, form))
                        .filter(_ -> form.fields().containsKey(fact.code())));
        if (fields.stream().anyMatch(field -> !field.problem().isEmpty())) {
            return Mono.just(show(owner, fields, choices, model.addAttribute("problem", "facts")));
        }
        Map<Fact, String> changed = fields.stream()
                .filter(field -> !field.value().equals(owners.factOf(owner, field.fact())))
                .collect(Collectors.toMap(FactField::fact, FactField::value));
        AuditLog.setDetail(
                exchange,
                changed.keySet().stream()
                        .sorted()
                        .map(Fact::code)
                        .collect(Collectors.joining("; ", owners.nameOf(owner) + ": ", "")));
        return transaction
                .transactional(repository.saveFacts(owner, changed))
                .thenReturn("redirect:/inbox/facts?said=saved&owner=" + owner.code());
    }

    /**
     * An organisation enters only its own telephone and address. Deadlines count its hours, so only an administrator changes those,
     * with its record.
     */
    private static List<FactField> fields(Owner owner, Owners owners, Function<Fact, Optional<String>> typed) {
        Optional<Office> own = owners.officeOf(owner);
        return Stream.of(Fact.values())
                .filter(fact -> !fact.isContact() || own.orElse(Office.PROPERTY).has(fact))
                .map(fact -> {
                    String stored = owners.factOf(owner, fact);
                    if (fact.isHours() && own.isPresent()) {
                        return new FactField(fact, stored, true, false, "");
                    }
                    String value = typed.apply(fact).orElse(stored);
                    return new FactField(
                            fact, value, false, false, value.equals(stored) ? "" : FactField.problemWith(fact, value));
                })
                .toList();
    }

    private String show(Owner owner, List<FactField> fields, OwnerChoices choices, Model model) {
        model.addAttribute("owner", owner)
                .addAttribute("fields", fields)
                .addAttribute("inherited", inherited(owner, choices.owners()))
                .addAttribute(
                        "served",
                        choices.owners().estatesOf(owner).stream()
                                .map(Place::name)
                                .toList());
        return "setup/facts";
    }

    /** Returns what residents are told while a field stays empty, as far as that is the same for all of them. */
    private Map<String, String> inherited(Owner owner, Owners owners) {
        Map<String, String> told = new HashMap<>();
        List<Place> estates = owners.estatesOf(owner);
        for (Fact fact : Fact.values()) {
            Set<String> values = estates.stream()
                    .map(estate -> owners.at(estate).stream()
                            .dropWhile(nearer -> !nearer.equals(owner))
                            .skip(1)
                            .map(further ->
                                    further.isEverybody() ? office.facts().get(fact) : owners.factOf(further, fact))
                            .filter(value -> !value.isEmpty())
                            .findFirst()
                            .orElse(""))
                    .collect(Collectors.toSet());
            if (values.size() == 1 && !values.contains("")) {
                told.put(fact.code(), values.iterator().next());
            }
        }
        return told;
    }
}
