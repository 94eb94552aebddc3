package org.bandeng.sandbox;

import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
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

/** Closes the simulated phones and the simulated platform as soon as a real account is entered. They need no login. */
@Component
@Conditional(SandboxMode.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
@RequiredArgsConstructor
class SandboxGate implements WebFilter {

    private static final List<PathPattern> PATHS = Stream.of("/simulator/**", "/sandbox/**")
            .map(PathPatternParser.defaultInstance::parse)
            .toList();

    private final Settings settings;

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        PathContainer path = exchange.getRequest().getPath().pathWithinApplication();
        return settings.isSandbox() || PATHS.stream().noneMatch(pattern -> pattern.matches(path))
                ? chain.filter(exchange)
                : Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
