package org.bandeng.directory.web;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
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

/** The flats of a building, as far as they are in the user's area. */
@Controller
@RequiredArgsConstructor
@RequestMapping("/inbox/buildings/{id:[0-9]{1,18}}")
class BuildingController {

    private final PlaceRepository places;
    private final ScopeRepository scopes;
    private final HouseholdService households;
    private final FlatRepository flats;
    private final AuditLog audit;

    /** @param doors the building and its units, without those that the user may not see */
    private record Visible(Place building, List<Place> doors, PlaceDirectory directory) {

        Scope scope() {
            return Scope.of(doors.stream().map(Place::id).collect(Collectors.toSet()));
        }

        List<Place> entrances() {
            return doors.stream()
                    .filter(door -> FlatAddress.isDoor(door, directory))
                    .toList();
        }
    }

    @GetMapping
    Mono<String> page(
            @PathVariable long id, @AuthenticationPrincipal StaffUser user, Model model, ServerWebExchange exchange) {
        return visible(id, user, exchange)
                .flatMap(visible -> households.within(visible.scope()).map(found -> {
                    model.addAttribute("building", visible.building)
                            .addAttribute("directory", visible.directory)
                            .addAttribute("entrances", visible.entrances())
                            .addAttribute("reach", found.reach(visible.directory, visible.scope()))
                            .addAttribute("households", found.all())
                            .addAttribute("unmatched", found.unmatched());
                    return "household/building";
                }));
    }

    @PostMapping("/add-flat")
    Mono<String> addFlat(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return visible(id, form.user(), exchange).flatMap(visible -> {
            FlatAddress address =
                    new FlatAddress(door(form, visible).id(), form.text("room", FlatAddress.MAX_ROOM_LENGTH));
            ValidationException.require(FlatAddress.isRoom(address.room()), "room", "room");
            return flats.add(List.of(address), false)
                    .then(flats.find(address))
                    .map(flat -> "redirect:/inbox/flats/" + flat.id());
        });
    }

    /** Undoes a layout that was generated with wrong numbers. */
    @PostMapping("/delete-empty-flats")
    Mono<String> deleteEmptyFlats(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return visible(id, form.user(), exchange)
                .flatMap(visible -> households.within(visible.scope()))
                .map(found -> found.all().stream()
                        .filter(Household::isEmpty)
                        .map(each -> each.flat().id())
                        .toList())
                .flatMap(flats::delete)
                .thenReturn("redirect:/inbox/buildings/" + id);
    }

    private static Place door(Form form, Visible visible) {
        return visible.entrances().stream()
                .filter(door ->
                        form.value("door").equals(String.valueOf(door.id().value())))
                .findFirst()
                .orElseThrow(() -> new ValidationException("required", "door"));
    }

    private Mono<Visible> visible(long id, StaffUser user, ServerWebExchange exchange) {
        return scopes.of(user.id())
                .flatMap(scope -> places.directory()
                        .flatMap(directory -> Mono.justOrEmpty(directory.place(new PlaceId(id)))
                                .filter(place -> place.kind() == Place.Kind.BUILDING && !directory.isRetired(place))
                                .map(building -> new Visible(
                                        building,
                                        Stream.concat(Stream.of(building), directory.childrenOf(building).stream())
                                                .filter(door -> scope.contains(door.id()))
                                                .toList(),
                                        directory))))
                .filter(visible -> !visible.doors.isEmpty())
                .doOnNext(visible -> AuditLog.setDetail(exchange, visible.building.fullName()))
                .switchIfEmpty(Mono.defer(() -> audit.recordAccessDenied(exchange))
                        .then(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND))));
    }
}
