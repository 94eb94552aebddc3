package org.bandeng.account.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.LoginManager;
import org.bandeng.account.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/** Records page views and form submissions in the audit log, based on the request path. */
@Component
@Order(Ordered.LOWEST_PRECEDENCE)
@RequiredArgsConstructor
class AuditFilter implements WebFilter {

    private record Rule(HttpMethod method, PathPattern pattern, AuditLog.Action action) {
        static Rule of(HttpMethod method, String pattern, AuditLog.Action action) {
            return new Rule(method, PathPatternParser.defaultInstance.parse(pattern), action);
        }
    }

    private static final List<Rule> RULES = List.of(
            Rule.of(HttpMethod.GET, "/inbox/tickets/{subject:[0-9]+}", AuditLog.Action.READ_TICKET),
            Rule.of(HttpMethod.GET, "/inbox/tickets/{subject:[0-9]+}/panel", AuditLog.Action.READ_TICKET),
            Rule.of(HttpMethod.GET, "/inbox/residents/{subject}", AuditLog.Action.READ_RESIDENT),
            Rule.of(HttpMethod.GET, "/inbox/residents/{subject}/thread", AuditLog.Action.READ_RESIDENT),
            Rule.of(HttpMethod.GET, "/inbox/{subject:residents}", AuditLog.Action.READ_RESIDENT),
            Rule.of(HttpMethod.GET, "/inbox/media/{subject}", AuditLog.Action.READ_MEDIUM),
            Rule.of(
                    HttpMethod.GET,
                    "/inbox/{subject:tickets\\.csv|tickets\\.xlsx|open-tickets\\.csv}",
                    AuditLog.Action.EXPORT),
            Rule.of(HttpMethod.GET, "/inbox/figures/{subject:.+\\.(?:docx|csv|xlsx)}", AuditLog.Action.EXPORT),
            Rule.of(HttpMethod.GET, "/inbox/directory/{subject:.+\\.csv}", AuditLog.Action.EXPORT),
            Rule.of(HttpMethod.GET, "/inbox/corrections/{subject:turns\\.jsonl}", AuditLog.Action.EXPORT),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/messages/*/correction/**", AuditLog.Action.CORRECTION),
            Rule.of(HttpMethod.GET, "/inbox/buildings/{subject}", AuditLog.Action.READ_BUILDING),
            Rule.of(HttpMethod.GET, "/inbox/outages/*/{subject:doors}", AuditLog.Action.EXPORT),
            Rule.of(HttpMethod.GET, "/inbox/flats/{subject}", AuditLog.Action.READ_FLAT),
            Rule.of(HttpMethod.POST, "/inbox/{page:buildings|flats}/*/{subject}", AuditLog.Action.HOUSEHOLDS),
            Rule.of(HttpMethod.POST, "/inbox/households/{subject}", AuditLog.Action.HOUSEHOLDS),
            Rule.of(HttpMethod.GET, "/inbox/{subject:visits}", AuditLog.Action.READ_CARE),
            Rule.of(HttpMethod.GET, "/inbox/visits/{subject}", AuditLog.Action.READ_CARE),
            Rule.of(HttpMethod.POST, "/inbox/visits/{*subject}", AuditLog.Action.CARE),
            Rule.of(HttpMethod.POST, "/inbox/{subject:care}", AuditLog.Action.CARE),
            Rule.of(HttpMethod.POST, "/inbox/care/{subject}/change", AuditLog.Action.CARE),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/contact", AuditLog.Action.CONTACT),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/done", AuditLog.Action.DONE),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/erase", AuditLog.Action.ERASURE),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/messages/*/transcript", AuditLog.Action.CORRECTION),
            Rule.of(HttpMethod.POST, "/inbox/{subject:corrections}/*/withdraw", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/{subject:answers}/*/delete", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/{subject:report-caller}", AuditLog.Action.READ_FLAT),
            Rule.of(HttpMethod.POST, "/inbox/announcements/{*subject}", AuditLog.Action.ANNOUNCEMENT),
            Rule.of(HttpMethod.POST, "/inbox/outages/{*subject}", AuditLog.Action.OUTAGE),
            Rule.of(HttpMethod.POST, "/inbox/activities/{subject:[0-9]+}/**", AuditLog.Action.ACTIVITY),
            Rule.of(HttpMethod.POST, "/inbox/{page:activities|occasions|rosters|works}/**", AuditLog.Action.ACTIVITY),
            Rule.of(HttpMethod.POST, "/inbox/topics/{subject:[0-9]+}/**", AuditLog.Action.TOPIC),
            Rule.of(HttpMethod.POST, "/inbox/{page:topics|agreements|canvasses}/**", AuditLog.Action.TOPIC),
            Rule.of(HttpMethod.POST, "/inbox/volunteers/{*subject}", AuditLog.Action.VOLUNTEERS),
            Rule.of(HttpMethod.POST, "/inbox/tickets/{subject}/volunteers", AuditLog.Action.VOLUNTEERS),
            Rule.of(HttpMethod.POST, "/inbox/talents/**", AuditLog.Action.VOLUNTEERS),
            Rule.of(HttpMethod.POST, "/inbox/{subject:leave}", AuditLog.Action.STAFF),
            Rule.of(HttpMethod.POST, "/inbox/leave/{subject:end}", AuditLog.Action.STAFF),
            Rule.of(HttpMethod.POST, "/inbox/staff/{*subject}", AuditLog.Action.STAFF),
            Rule.of(HttpMethod.POST, "/inbox/directory/{*subject}", AuditLog.Action.DIRECTORY),
            Rule.of(HttpMethod.POST, "/inbox/{subject:organisations}", AuditLog.Action.DIRECTORY),
            Rule.of(HttpMethod.POST, "/inbox/organisations/{subject:employer}", AuditLog.Action.STAFF),
            Rule.of(HttpMethod.POST, "/inbox/organisations/{subject}", AuditLog.Action.DIRECTORY),
            Rule.of(HttpMethod.POST, "/inbox/dialogs/{subject}", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/{subject:faq|answers|hours|routing|rules|today}", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/dialogs/{subject}/unpublish", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/{subject:faq}/entry", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/tickets/*/{subject:faq}", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/residents/*/messages/*/{subject:faq}", AuditLog.Action.DIALOGS),
            Rule.of(HttpMethod.POST, "/inbox/documents/{*subject}", AuditLog.Action.DOCUMENTS),
            Rule.of(HttpMethod.POST, "/inbox/residents/{subject}/assistant/*", AuditLog.Action.ASSISTANT),
            Rule.of(HttpMethod.POST, "/inbox/wechat/{*subject}", AuditLog.Action.WECHAT),
            Rule.of(HttpMethod.POST, "/inbox/setup/{*subject}", AuditLog.Action.SETUP),
            Rule.of(HttpMethod.POST, "/inbox/{subject:facts}", AuditLog.Action.SETUP),
            Rule.of(HttpMethod.POST, "/inbox/{subject:services}/*", AuditLog.Action.SETUP),
            Rule.of(HttpMethod.POST, "/inbox/api/{*subject}", AuditLog.Action.API_ACCESS),
            Rule.of(HttpMethod.POST, "/inbox/qr/{*subject}", AuditLog.Action.WECHAT),
            Rule.of(HttpMethod.POST, "/inbox/account/{*subject}", AuditLog.Action.ACCOUNT));

    private static final List<PathPattern> SEARCH_PAGES = Stream.of("/inbox", "/inbox/rows", "/inbox/queue")
            .map(PathPatternParser.defaultInstance::parse)
            .toList();

    private final AuditLog audit;

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        AuditedRequest noted = classify(exchange);
        if (noted == null) {
            return chain.filter(exchange);
        }
        // Record reads before responding: a client that aborts a download may already have most of the file.
        if (noted.action.isReading()) {
            return write(noted, exchange).then(chain.filter(exchange));
        }
        AuditLog.setPending(exchange, Mono.defer(() -> write(noted, exchange)));
        return chain.filter(exchange.mutate()
                        .response(new AuditedResponse(exchange))
                        .build())
                .then(AuditLog.writePending(exchange));
    }

    private record AuditedRequest(AuditLog.Action action, String subject) {}

    private static @Nullable AuditedRequest classify(ServerWebExchange exchange) {
        PathContainer path = exchange.getRequest().getPath().pathWithinApplication();
        // The search shows what residents wrote. Its words may be a telephone number, so they are not recorded.
        if (SEARCH_PAGES.stream().anyMatch(page -> page.matches(path)) && mayHaveSearchText(exchange.getRequest())) {
            return new AuditedRequest(AuditLog.Action.READ_RESIDENT, "search");
        }
        for (Rule rule : RULES) {
            PathPattern.PathMatchInfo match =
                    rule.method.equals(exchange.getRequest().getMethod()) ? rule.pattern.matchAndExtract(path) : null;
            if (match != null) {
                Map<String, String> variables = match.getUriVariables();
                return new AuditedRequest(
                        rule.action, variables.getOrDefault("subject", "").replaceFirst("^/", ""));
            }
        }
        return null;
    }

    /** Spring also binds parameters from a form in the body, and from headers, whose dashes it ignores. */
    private static boolean mayHaveSearchText(ServerHttpRequest request) {
        return request.getQueryParams().containsKey("text")
                || request.getHeaders().containsHeader(HttpHeaders.CONTENT_TYPE)
                || request.getHeaders().headerNames().stream()
                        .anyMatch(name -> name.replace("-", "").equalsIgnoreCase("text"));
    }

    private static String decoded(String query) {
        try {
            return URLDecoder.decode(query, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return query;
        }
    }

    private Mono<Void> write(AuditedRequest noted, ServerWebExchange exchange) {
        HttpStatusCode status = exchange.getResponse().getStatusCode();
        if (status != null && status.isError()) {
            return Mono.empty();
        }
        String asked = noted.action == AuditLog.Action.READ_RESIDENT
                ? ""
                : Optional.ofNullable(exchange.getRequest().getURI().getRawQuery())
                        .orElse("");
        String detail =
                "%s %s".formatted(AuditLog.detailOf(exchange), decoded(asked)).strip();
        return StaffUser.current()
                .flatMap(user ->
                        audit.record(noted.action, user, noted.subject, detail, LoginManager.addressOf(exchange)));
    }
}
