package org.bandeng.legacy;

import static org.bandeng.legacy.FormerReferenceRepository.Kind.AGREEMENT;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.CANVASS;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.MEETING;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.WORKS;

import java.net.URI;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;

/** Redirects the addresses of earlier releases, with their query. The page behind a redirect decides who may see it. */
@Configuration(proxyBeanMethods = false)
class FormerRoutes {

    private static final String ID = "{id:[0-9]{1,18}}";

    private static final Map<String, String> PAGES = Map.ofEntries(
            Map.entry("/inbox/agreements", "/inbox/topics"),
            Map.entry("/inbox/canvasses", "/inbox/topics"),
            Map.entry("/inbox/care", "/inbox/visits"),
            Map.entry("/inbox/directory/people", "/inbox/staff"),
            Map.entry("/inbox/issues", "/inbox?view=hot"),
            Map.entry("/inbox/issues/rows", "/inbox/rows?view=hot"),
            Map.entry("/inbox/lessons", "/inbox/corrections"),
            Map.entry("/inbox/more", "/inbox/rows"),
            Map.entry("/inbox/occasions", "/inbox/activities"),
            Map.entry("/inbox/promises", "/inbox?view=open&order=due"),
            Map.entry("/inbox/promises.csv", "/inbox/open-tickets.csv"),
            Map.entry("/inbox/residents/" + ID + "/reach", "/inbox/residents/{id}"),
            Map.entry("/inbox/rosters", "/inbox/activities"),
            Map.entry("/inbox/talents", "/inbox/volunteers"),
            Map.entry("/inbox/works", "/inbox/activities"),
            Map.entry("/r/measures", "/r/action-items"),
            Map.entry("/simulator/mind", "/simulator/trace"));

    /** Forms that need only another path. {@code ui/FormAdvice} turns the query into fields. The others are in {@code web}. */
    private static final Map<String, String> FORMS = Map.ofEntries(
            Map.entry("/inbox/care/adopt", "/inbox/visits/adopt"),
            Map.entry("/inbox/care/" + ID + "/forget", "/inbox/visits/remove?former-item={id}"),
            Map.entry("/inbox/directory/people", "/inbox/staff/roles"),
            Map.entry("/inbox/directory/people/" + ID + "/{action:back|invitation|left}", "/inbox/staff/{id}/{action}"),
            Map.entry("/inbox/lessons/" + ID + "/withdraw", "/inbox/corrections/{id}/withdraw"),
            Map.entry("/inbox/talents/" + ID + "/off", "/inbox/volunteers/remove?former-item={id}"),
            Map.entry("/inbox/topics/" + ID + "/decide", "/inbox/topics/{id}/decision?note-as=rule"),
            Map.entry("/inbox/topics/" + ID + "/report", "/inbox/topics/{id}/result?note-as=result"),
            Map.entry(
                    "/inbox/topics/" + ID + "/{form:refuse|leave|withdraw}", "/inbox/topics/{id}/drop?note-as=reason"));

    @Bean
    RouterFunction<ServerResponse> formerRouteRedirects(FormerReferenceRepository references) {
        RouterFunctions.Builder routes = RouterFunctions.route();
        PAGES.forEach((former, present) -> routes.GET(former, request -> redirect(request, present)));
        FORMS.forEach((former, present) -> routes.POST(former, request -> redirect(request, present)));
        routes.POST(
                "/inbox/doorstep/" + ID,
                request -> references
                        .recipientOf(Long.parseLong(request.pathVariable("id")))
                        .map(resident -> "/inbox/residents/" + resident + "/home-visits/{id}")
                        .flatMap(target -> redirect(request, target))
                        .switchIfEmpty(ServerResponse.notFound().build()));
        routes.POST(
                "/inbox/tickets/" + ID + "/here",
                request -> references
                        .reporterOf(Long.parseLong(request.pathVariable("id")))
                        .flatMap(resident -> redirect(request, "/inbox/residents/" + resident + "/here"))
                        .switchIfEmpty(ServerResponse.notFound().build()));
        return routes.GET(
                        "/inbox/agreements/" + ID,
                        renumbered(references, AGREEMENT, "/inbox/topics/%d", "/inbox/topics"))
                .GET("/inbox/canvasses/" + ID, renumbered(references, CANVASS, "/inbox/topics/%d", "/inbox/topics"))
                .GET("/inbox/works/" + ID, renumbered(references, WORKS, "/inbox/activities/%d", "/inbox/activities"))
                .GET(
                        "/inbox/occasions/" + ID,
                        renumbered(references, MEETING, "/inbox/topics/%d", "/inbox/activities/{id}"))
                .GET(
                        "/inbox/occasions/" + ID + "/code",
                        renumbered(references, MEETING, "/inbox/topics/%d/meeting/code", "/inbox/activities/{id}/code"))
                .build();
    }

    private static HandlerFunction<ServerResponse> renumbered(
            FormerReferenceRepository references, FormerReferenceRepository.Kind kind, String page, String otherwise) {
        return request -> references
                .find(kind, request.pathVariable("id"))
                .map(page::formatted)
                .defaultIfEmpty(otherwise)
                .flatMap(target -> redirect(request, target));
    }

    /** The redirect is temporary, so that no browser remembers it after a rollback. With 307 a form is posted again. */
    private static Mono<ServerResponse> redirect(ServerRequest request, String target) {
        String page = UriComponentsBuilder.fromUriString(target)
                .buildAndExpand(request.pathVariables())
                .toUriString();
        String query = request.uri().getRawQuery();
        URI location = URI.create(query == null ? page : page + (page.contains("?") ? "&" : "?") + query);
        return ServerResponse.status(
                        HttpMethod.POST.equals(request.method()) ? HttpStatus.TEMPORARY_REDIRECT : HttpStatus.FOUND)
                .location(location)
                .build();
    }
}
