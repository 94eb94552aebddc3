package org.bandeng.web;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/**
 * Sends administrators without a second factor to the page where they begin it, and lets them do nothing else. They can read what every
 * resident writes, so a password alone is not enough. In the sandbox there are no residents, and nobody must have one.
 */
@Component
@Order(Ordered.LOWEST_PRECEDENCE - 3)
public class RequiredSecondFactor implements WebFilter {

    private static final String PAGE = "/inbox/account/second-factor";

    /** What is still open to them: that page, and what is open to everybody. */
    private static final List<PathPattern> OPEN = Stream.of(
                    PAGE, "/login", "/language", "/assets/**", "/webjars/**", "/favicon.ico", "/r/**")
            .map(PathPatternParser.defaultInstance::parse)
            .toList();

    private final boolean required;

    RequiredSecondFactor(AdminProperties properties, @Value("${bandeng.wechat.app-id:}") String appId) {
        this.required = properties.requireSecondFactor() && !appId.isBlank();
    }

    /** Whether somebody has to begin a second factor before they may do anything else. */
    public boolean isMissing(StaffUser user) {
        return required && user.isAdmin() && !user.hasSecondFactor();
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        PathContainer path = exchange.getRequest().getPath().pathWithinApplication();
        if (!required || OPEN.stream().anyMatch(pattern -> pattern.matches(path))) {
            return chain.filter(exchange);
        }
        return StaffUser.current()
                .filter(this::isMissing)
                .hasElement()
                .flatMap(missing -> missing
                        ? Mono.fromRunnable(() -> LoginController.send(exchange, PAGE))
                        : chain.filter(exchange));
    }
}
