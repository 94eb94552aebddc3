package org.bandeng.inbox.web;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ui.Form;
import org.springframework.core.MethodParameter;
import org.springframework.http.codec.multipart.FormFieldPart;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.HandlerMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ArgumentResolverConfigurer;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Gives controllers their {@link Form}, and returns to the page if the form is rejected. The browser restores what was typed. */
@ControllerAdvice
@RequiredArgsConstructor
class FormAdvice implements WebFluxConfigurer, HandlerMethodArgumentResolver {

    /** Extracts a form's page from the request path. A form posts to its page or to a path below it. */
    private static final Pattern PAGE = Pattern.compile("/inbox/(?:directory/places|[a-z]+)(?:/[0-9]+)?");

    private final ScopeRepository scopes;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;

    @Override
    public void configureArgumentResolvers(ArgumentResolverConfigurer configurer) {
        configurer.addCustomResolver(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == Form.class;
    }

    @Override
    public Mono<Object> resolveArgument(MethodParameter parameter, BindingContext context, ServerWebExchange exchange) {
        return StaffUser.current()
                .flatMap(user -> scopes.of(user.id())
                        .flatMap(scope -> fields(exchange)
                                .zipWith(
                                        places.directory(),
                                        (fields, directory) -> new Form(
                                                fields, user, scope, words -> placesNamed(words, directory)))));
    }

    /** Reads the text fields, also those of a form that has a file. */
    private static Mono<MultiValueMap<String, String>> fields(ServerWebExchange exchange) {
        return exchange.getFormData().zipWith(exchange.getMultipartData(), (plain, parts) -> {
            MultiValueMap<String, String> fields = new LinkedMultiValueMap<>(plain);
            parts.values().stream()
                    .flatMap(List::stream)
                    .filter(FormFieldPart.class::isInstance)
                    .forEach(part -> fields.add(part.name(), ((FormFieldPart) part).value()));
            addFormerFields(fields, exchange.getRequest().getQueryParams());
            return fields;
        });
    }

    /** A redirect of an earlier release's form cannot change its body. So it names the field that takes the note, or the item. */
    private static void addFormerFields(MultiValueMap<String, String> fields, MultiValueMap<String, String> query) {
        String noteField = query.getFirst("note-as");
        if (noteField != null) {
            fields.putIfAbsent(noteField, fields.getOrDefault("note", List.of()));
        }
        List<String> item = query.get("former-item");
        if (item != null) {
            fields.putIfAbsent("item", item);
        }
    }

    private List<Place> placesNamed(String words, PlaceDirectory directory) {
        List<Place> exact = directory.places().stream()
                .filter(place -> place.fullName().equals(words))
                .toList();
        return exact.isEmpty() ? dialogs.release().placeIn(words, directory).places() : exact;
    }
    /** Prevents binding request data to these attributes, which are loaded by the id in the URL. */
    @InitBinder({"topic", "activity"})
    void readOnly(WebDataBinder binder) {
        binder.setDeclarativeBinding(true);
    }

    @ExceptionHandler
    String rejected(ValidationException problem, ServerWebExchange exchange) {
        // The answer is a redirect, which the audit log would take for a success.
        String detail = AuditLog.detailOf(exchange);
        if (!detail.contains("refused")) {
            AuditLog.setDetail(exchange, detail + " refused: " + problem.code());
        }
        Matcher page = PAGE.matcher(exchange.getRequest().getPath().value());
        return "redirect:%s?problem=%s%s"
                .formatted(
                        page.lookingAt() ? page.group() : "/inbox",
                        problem.code(),
                        problem.field().isEmpty() ? "" : "&field=" + problem.field());
    }
}
