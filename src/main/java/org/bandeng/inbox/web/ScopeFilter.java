package org.bandeng.inbox.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.inbox.AccessService;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/**
 * Checks access to every inbox URL of a ticket, resident, message or media file. Anything outside the user's area returns 404, so
 * guessing ids does not reveal what exists. A user with an area gets 403 for a change of what the whole community shares.
 */
@Component
@Order(Ordered.LOWEST_PRECEDENCE - 1)
@RequiredArgsConstructor
class ScopeFilter implements WebFilter {

    private static final PathPattern TICKET = pattern("/inbox/tickets/{number}/{*rest}");
    private static final PathPattern RESIDENT = pattern("/inbox/residents/{id}/{*rest}");
    private static final PathPattern MESSAGE =
            pattern("/inbox/residents/{id}/{list:messages|home-visits}/{message}/{*rest}");
    private static final PathPattern MEDIUM = pattern("/inbox/media/{id}");

    private static final List<PathPattern> SHARED = List.of(
            pattern("/inbox/{page:faq|answers}/**"),
            pattern("/inbox/tickets/*/faq"),
            pattern("/inbox/tickets/*/trade/**"),
            pattern("/inbox/residents/*/messages/*/faq"));
    private static final Pattern ID = Pattern.compile("[1-9][0-9]{0,17}");

    private static final Mono<Boolean> DENIED = Mono.just(false);

    private final AccessService access;
    private final AuditLog audit;

    private static PathPattern pattern(String pattern) {
        return PathPatternParser.defaultInstance.parse(pattern);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        // Match the decoded path, as controllers do, however it was encoded.
        PathContainer path = exchange.getRequest().getPath().pathWithinApplication();
        return StaffUser.current()
                .delayUntil(user -> require(isAllowed(user, path), HttpStatus.NOT_FOUND, exchange))
                .filter(user -> HttpMethod.POST.equals(exchange.getRequest().getMethod())
                        && SHARED.stream().anyMatch(shared -> shared.matches(path)))
                .flatMap(user -> require(
                        access.visibilityOf(user).map(visibility -> user.mayChangeShared(visibility.scope())),
                        HttpStatus.FORBIDDEN,
                        exchange))
                .then(Mono.defer(() -> chain.filter(exchange)));
    }

    private Mono<Void> require(Mono<Boolean> allowed, HttpStatus otherwise, ServerWebExchange exchange) {
        return allowed.filter(yes -> !yes)
                .flatMap(no -> audit.recordAccessDenied(exchange)
                        .then(Mono.error(() -> new ResponseStatusException(otherwise))));
    }

    private Mono<Boolean> isAllowed(StaffUser user, PathContainer path) {
        Map<String, String> ticket = variables(TICKET, path);
        if (!ticket.isEmpty()) {
            return access.canSeeTicket(user, ticket.getOrDefault("number", ""));
        }
        Map<String, String> message = variables(MESSAGE, path);
        if (!message.isEmpty()) {
            return id(message, "id")
                    .flatMap(resident ->
                            id(message, "message").map(id -> access.canSeeMessage(user, new ResidentId(resident), id)))
                    .orElse(DENIED);
        }
        Map<String, String> resident = variables(RESIDENT, path);
        if (!resident.isEmpty()) {
            return id(resident, "id")
                    .map(id -> access.canSeeResident(user, new ResidentId(id)))
                    .orElse(DENIED);
        }

        Map<String, String> medium = variables(MEDIUM, path);
        return medium.isEmpty()
                ? Mono.just(true)
                : id(medium, "id").map(id -> access.canSeeMedia(user, id)).orElse(DENIED);
    }

    private static Map<String, String> variables(PathPattern pattern, PathContainer path) {
        PathPattern.PathMatchInfo match = pattern.matchAndExtract(path);
        return match == null ? Map.of() : match.getUriVariables();
    }

    /** Parses an id in canonical decimal form. Returns empty for any other way of writing a number. */
    private static Optional<Long> id(Map<String, String> variables, String name) {
        return Optional.of(variables.getOrDefault(name, ""))
                .filter(id -> ID.matcher(id).matches())
                .map(Long::valueOf);
    }
}
