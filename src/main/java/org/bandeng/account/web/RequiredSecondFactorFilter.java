package org.bandeng.account.web;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.account.AdminProperties;
import org.bandeng.account.StaffUser;
import org.bandeng.data.Settings;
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
 * Redirects administrators without a second factor to its setup page, if the settings require one. They can read all residents'
 * messages, so a password alone is not enough. The sandbox has no real residents and never requires one.
 */
@Component
@Order(Ordered.LOWEST_PRECEDENCE - 3)
public class RequiredSecondFactorFilter implements WebFilter {

    private static final String PAGE = "/inbox/account/second-factor";

    /** The paths that stay accessible: the setup page and the public paths. */
    private static final List<PathPattern> OPEN = Stream.of(
                    PAGE, "/login", "/language", "/assets/**", "/webjars/**", "/favicon.ico", "/r/**")
            .map(PathPatternParser.defaultInstance::parse)
            .toList();

    private final boolean required;
    private final Settings settings;

    RequiredSecondFactorFilter(AdminProperties properties, Settings settings) {
        this.required = properties.requireSecondFactor();
        this.settings = settings;
    }

    /** Returns whether the user must set up a second factor before doing anything else. */
    public boolean isMissing(StaffUser user) {
        return required && !settings.isSandbox() && user.isAdmin() && !user.hasSecondFactor();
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
                        ? Mono.fromRunnable(() -> LoginController.redirect(exchange, PAGE))
                        : chain.filter(exchange));
    }
}
