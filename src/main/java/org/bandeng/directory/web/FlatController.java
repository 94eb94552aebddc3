package org.bandeng.directory.web;

import java.util.List;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.community.household.Vehicles;
import org.bandeng.data.ValidationException;
import org.bandeng.ui.Form;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** One household: its people in the register, and the residents who say that they live there. */
@Controller
@RequiredArgsConstructor
@RequestMapping("/inbox/flats/{id:[0-9]{1,18}}")
class FlatController {

    private static final int MAX_FIELD_LENGTH = 100;

    private final PlaceRepository places;
    private final ScopeRepository scopes;
    private final HouseholdService households;
    private final FlatRepository flats;
    private final OccupantRepository occupants;
    private final AuditLog audit;

    @GetMapping
    Mono<String> page(
            @PathVariable long id, @AuthenticationPrincipal StaffUser user, Model model, ServerWebExchange exchange) {
        return visible(id, user, exchange).zipWith(places.directory(), (household, directory) -> {
            model.addAttribute("household", household).addAttribute("directory", directory);
            return "household/flat";
        });
    }

    @PostMapping("/confirm")
    Mono<String> confirm(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return change(id, form, exchange, household -> {
            String name = form.value("name");
            ValidationException.require(name.isEmpty() || household.names().contains(name), "changed", "");
            return households.confirm(claimant(form, household), household.flat(), name);
        });
    }

    @PostMapping("/unconfirm")
    Mono<String> withdrawConfirmation(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return change(id, form, exchange, household -> flats.withdrawConfirmation(claimant(form, household)));
    }

    /** The resident may have given another address since the page was shown. */
    private static ResidentId claimant(Form form, Household household) {
        return household.links().stream()
                .map(link -> link.claim().id())
                .filter(resident -> resident.value() == item(form))
                .findFirst()
                .orElseThrow(() -> new ValidationException("changed", ""));
    }

    @PostMapping("/save-occupant")
    Mono<String> saveOccupant(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return change(id, form, exchange, household -> {
            Occupant occupant = Occupant.of(
                            form.value("name"),
                            form.optional("phone", MAX_FIELD_LENGTH),
                            form.optional("tags", MAX_FIELD_LENGTH))
                    .with(Vehicles.of(
                            form.optional("plates", MAX_FIELD_LENGTH), form.optional("bays", MAX_FIELD_LENGTH)));
            ValidationException.require(!occupant.isEmpty(), "required", "name");
            if (!form.has("item")) {
                return occupants.add(List.of(new OccupantRepository.Entry(0, id, occupant)));
            }
            ValidationException.require(
                    household.entries().stream().anyMatch(entry -> entry.id() == item(form)), "changed", "");
            return occupants.update(new OccupantRepository.Entry(item(form), id, occupant));
        });
    }

    @PostMapping("/delete-occupant")
    Mono<String> deleteOccupant(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return change(id, form, exchange, household -> occupants.delete(id, item(form)));
    }

    @PostMapping("/delete-flat")
    Mono<String> delete(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return visible(id, form.user(), exchange)
                .flatMap(household -> flats.delete(List.of(id))
                        .then(places.directory())
                        .mapNotNull(directory ->
                                directory.buildingOf(household.flat().door()))
                        .map(building -> "redirect:/inbox/buildings/" + building.value())
                        .defaultIfEmpty("redirect:/inbox/residents"));
    }

    private static long item(Form form) {
        return form.parsed("item", Long::parseLong);
    }

    private Mono<String> change(
            long id, Form form, ServerWebExchange exchange, Function<Household, Mono<Void>> change) {
        return visible(id, form.user(), exchange).flatMap(change).thenReturn("redirect:/inbox/flats/" + id);
    }

    /** The audit log names the flat, never a person: it cannot be erased. */
    private Mono<Household> visible(long id, StaffUser user, ServerWebExchange exchange) {
        return scopes.of(user.id())
                .flatMap(scope -> households.find(id, scope))
                .delayUntil(household -> places.directory()
                        .doOnNext(directory -> AuditLog.setDetail(
                                exchange,
                                directory.nameOf(household.flat().door())
                                        + household.flat().room())))
                .switchIfEmpty(Mono.defer(() -> audit.recordAccessDenied(exchange))
                        .then(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND))));
    }
}
