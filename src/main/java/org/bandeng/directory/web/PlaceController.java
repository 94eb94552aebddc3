package org.bandeng.directory.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.directory.editor.CompoundGenerator;
import org.bandeng.directory.editor.CompoundLayout;
import org.bandeng.directory.editor.PlaceEditor;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** A place's page, and the forms that generate, rename, merge and retire places. */
@Controller
@RequiredArgsConstructor
class PlaceController {

    private static final String PAGE = "/inbox/directory/places";
    private static final String PLACE = PAGE + "/{id:[0-9]{1,18}}";
    private static final int MAX_NAME_LENGTH = 30;

    private final PlaceRepository places;
    private final FlatRepository flats;
    private final PlaceEditor editor;
    private final CompoundGenerator generator;

    @GetMapping(PLACE)
    Mono<String> place(
            @PathVariable long id,
            @RequestParam(required = false) @Nullable Long newPlaces,
            @RequestParam(defaultValue = "0") long newFlats,
            Model model) {
        model.addAttribute("newPlaces", newPlaces).addAttribute("newFlats", newFlats);
        return places.latest().flatMap(directory -> {
            Place place = find(id, directory);
            List<Place> around = new ArrayList<>(directory.selfAndAncestors(place));
            around.remove(place);
            Collections.reverse(around);
            return editor.usage(place.id()).zipWith(flats.countByDoor(), (usage, counts) -> {
                model.addAttribute("place", place)
                        .addAttribute("around", around)
                        .addAttribute("retired", directory.isRetired(place))
                        .addAttribute("restorable", around.stream().noneMatch(directory::isRetired))
                        .addAttribute("formerNames", directory.formerNamesOf(place))
                        .addAttribute("building", directory.buildingOf(place.id()))
                        .addAttribute("targets", PlaceEditor.mergeTargets(place, directory))
                        .addAttribute("usage", usage)
                        .addAttribute("rows", PlaceRow.within(place.id(), directory, counts));
                return "place/place";
            });
        });
    }

    @PostMapping(PAGE)
    Mono<String> generate(Form form, ServerWebExchange exchange) {
        CompoundLayout layout = new CompoundLayout(
                name(form, "compound"),
                form.has("first") ? form.number("first") : 1,
                form.number("buildings"),
                form.has("suffix") ? form.value("suffix") : CompoundLayout.SUFFIXES.get(0),
                form.number("units"),
                form.number("floors"),
                form.number("flats"),
                form.has("through"));
        return generator.generate(layout).map(made -> {
            AuditLog.setDetail(
                    exchange,
                    "%s %d × %d × %d × %d"
                            .formatted(
                                    layout.compound(),
                                    layout.buildings(),
                                    layout.units(),
                                    layout.floors(),
                                    layout.flats()));
            return "redirect:%s/%d?newPlaces=%d&newFlats=%d"
                    .formatted(PAGE, made.compound().value(), made.places(), made.flats());
        });
    }

    @PostMapping(PLACE + "/rename")
    Mono<String> rename(@PathVariable long id, Form form, ServerWebExchange exchange) {
        return change(id, editor.rename(new PlaceId(id), name(form, "name")), "renamed", exchange);
    }

    @PostMapping(PLACE + "/merge")
    Mono<String> merge(@PathVariable long id, Form form, ServerWebExchange exchange) {
        PlaceId target = new PlaceId(form.parsed("target", Long::parseLong));
        return change(id, editor.merge(new PlaceId(id), target), "merged", exchange);
    }

    @PostMapping(PLACE + "/retire")
    Mono<String> retire(@PathVariable long id, ServerWebExchange exchange) {
        return change(id, editor.retire(new PlaceId(id)), "retired", exchange);
    }

    @PostMapping(PLACE + "/restore")
    Mono<String> restore(@PathVariable long id, ServerWebExchange exchange) {
        return change(id, editor.restore(new PlaceId(id)), "restored", exchange);
    }

    private Mono<String> change(long id, Mono<Void> change, String done, ServerWebExchange exchange) {
        return places.loadUncached()
                .map(directory -> find(id, directory))
                .flatMap(before -> change.then(places.loadUncached()).map(directory -> {
                    Place after = find(id, directory);
                    AuditLog.setDetail(exchange, "%s: %s → %s".formatted(done, before.fullName(), after.fullName()));
                    return "redirect:%s/%d?said=%s".formatted(PAGE, after.id().value(), done);
                }));
    }

    private static String name(Form form, String field) {
        return form.text(field, MAX_NAME_LENGTH).replaceAll("(?U)\\s+", " ");
    }

    private static Place find(long id, PlaceDirectory directory) {
        return directory.place(new PlaceId(id)).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
