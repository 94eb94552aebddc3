package org.bandeng.api.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.api.TicketResource;
import org.bandeng.api.rest.Caller;
import org.bandeng.api.rest.Page;
import org.bandeng.api.rest.PlaceResource;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.CorrectionOptions;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The calls that list what other calls refer to: places, categories and staff. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@RequiredArgsConstructor
class DirectoryApiController {

    private final PlaceRepository places;
    private final CorrectionOptions options;
    private final StaffRepository staff;

    record Category(String code, String title) {}

    @GetMapping("/places")
    Mono<Page<PlaceResource>> listPlaces(
            @RequestAttribute Caller caller,
            @RequestParam(required = false) @Nullable String cursor,
            @RequestParam(required = false) @Nullable Integer limit,
            ServerWebExchange exchange) {
        return places.directory()
                .map(directory -> PlaceResource.page(
                                directory, caller.visibility().scope(), cursor, limit)
                        .warningOf(QueryParameters.warnings(exchange)));
    }

    @GetMapping("/categories")
    Page<Category> listCategories(ServerWebExchange exchange) {
        return Page.whole(options.categories().entrySet().stream()
                        .map(each -> new Category(each.getKey(), each.getValue()))
                        .toList())
                .warningOf(QueryParameters.warnings(exchange));
    }

    @GetMapping("/staff")
    Mono<Page<TicketResource.Person>> listStaff(ServerWebExchange exchange) {
        return staff.findActive()
                .collectList()
                .flatMapIterable(all -> all)
                .filterWhen(member -> staff.isAssignable(member.id()))
                .map(member -> new TicketResource.Person(member.id().value(), member.name()))
                .collectList()
                .map(people -> Page.whole(people).warningOf(QueryParameters.warnings(exchange)));
    }
}
