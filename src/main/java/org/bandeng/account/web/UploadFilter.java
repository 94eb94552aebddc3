package org.bandeng.account.web;

import java.nio.file.Path;
import java.util.List;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Rejects unauthorized and oversized uploads before they are written to disk, and reads the others. It runs before Spring Security,
 * which reads multipart forms to find the CSRF token.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class UploadFilter implements WebFilter {

    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    private final List<UploadPermission> permissions;
    private final UrgentWords urgentWords;
    private final UploadQueue queue = new UploadQueue();

    UploadFilter(List<UploadPermission> permissions, UrgentWords urgentWords) {
        this.permissions = List.copyOf(permissions);
        this.urgentWords = urgentWords;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(() -> closeIfTooLarge(exchange.getResponse())));
        UploadLimits limits = UploadLimits.of(exchange.getRequest()).orElse(null);
        if (limits == null) {
            return chain.filter(exchange);
        }
        if (exchange.getRequest().getHeaders().getContentLength() > limits.maxBytes()) {
            return Mono.error(new ResponseStatusException(HttpStatus.CONTENT_TOO_LARGE));
        }
        Mono<Void> upload = Mono.usingWhen(
                UploadExchange.open(exchange, limits, TEMPORARY),
                withParts -> handle(withParts, chain),
                UploadExchange::deleteFiles);
        String path = exchange.getRequest().getPath().value();
        return path.startsWith("/inbox/")
                ? filterStaffUpload(exchange, upload)
                : Flux.fromIterable(permissions)
                        .filter(each -> path.startsWith(each.pathPrefix()))
                        .next()
                        .flatMap(permission -> permission.isAllowed(exchange))
                        .filter(given -> given)
                        .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                        .then(upload);
    }

    /** Otherwise the server reads the refused body to its end, to use the connection again. */
    private static void closeIfTooLarge(ServerHttpResponse response) {
        if (HttpStatus.CONTENT_TOO_LARGE.equals(response.getStatusCode())) {
            response.getHeaders().setConnection("close");
        }
    }

    private static Mono<Void> filterStaffUpload(ServerWebExchange exchange, Mono<Void> upload) {
        return exchange.getSession()
                .map(LoginController::isLoggedIn)
                .flatMap(loggedIn ->
                        loggedIn ? upload : Mono.fromRunnable(() -> LoginController.redirectToLogin(exchange)));
    }

    /** Words without a file wait for nobody. Nor does an import, which can take minutes and has a limiter of its own. */
    private Mono<Void> handle(UploadExchange exchange, WebFilterChain chain) {
        String path = exchange.getRequest().getPath().value();
        boolean imports = path.startsWith(UploadLimits.REGISTER_PATH) || path.startsWith("/inbox/directory/");
        Mono<Void> work = Mono.defer(() -> chain.filter(exchange));
        return exchange.hasFile()
                .flatMap(file ->
                        file && !imports ? isAlarm(exchange).flatMap(alarm -> queue.inTurn(work, alarm)) : work);
    }

    /** Residents' forms call their words text, and those of staff call them words. */
    private Mono<Boolean> isAlarm(UploadExchange exchange) {
        return Flux.fromStream(exchange.fields())
                .filter(field -> field.name().equals("text") || field.name().equals("words"))
                .next()
                .flatMap(field -> urgentWords.areUrgent(field.value()))
                .defaultIfEmpty(false);
    }
}
