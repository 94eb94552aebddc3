package org.bandeng.ui;

import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.ScopeRepository;
import org.springframework.core.MethodParameter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.HandlerMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ArgumentResolverConfigurer;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/** Gives controllers and their pages the estates and organisations for which the user may write. */
@ControllerAdvice
@RequiredArgsConstructor
class OwnerChoicesAdvice implements WebFluxConfigurer, HandlerMethodArgumentResolver {

    private static final String NAME = "ownerChoices";

    /** These pages show the choices, although their controllers do not ask for them. */
    private static final List<PathPattern> PAGES = Stream.of("/inbox/settings", "/inbox/faq/**", "/inbox/setup/facts")
            .map(PathPatternParser.defaultInstance::parse)
            .toList();

    private final OwnerRepository owners;
    private final ScopeRepository scopes;

    @Override
    public void configureArgumentResolvers(ArgumentResolverConfigurer configurer) {
        configurer.addCustomResolver(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == OwnerChoices.class;
    }

    @Override
    public Mono<Object> resolveArgument(MethodParameter parameter, BindingContext context, ServerWebExchange exchange) {
        return choices()
                .doOnNext(choices -> context.getModel().addAttribute(NAME, choices))
                .cast(Object.class);
    }

    @ModelAttribute
    void populate(ServerHttpRequest request, Model model) {
        if (PAGES.stream().anyMatch(page -> page.matches(request.getPath().pathWithinApplication()))) {
            model.addAttribute(NAME, choices());
        }
    }

    private Mono<OwnerChoices> choices() {
        return StaffUser.current()
                .flatMap(user -> scopes.of(user.id())
                        .zipWith(owners.current(), (scope, all) -> OwnerChoices.of(all, user, scope)));
    }
}
