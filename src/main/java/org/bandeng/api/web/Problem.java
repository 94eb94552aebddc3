package org.bandeng.api.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.api.rest.ApiException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponse;
import org.springframework.web.server.MissingRequestValueException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * The body of an error (RFC 9457).
 *
 * @param field null unless one field or parameter is at fault
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Problem(
        String type,
        String title,
        int status,
        String detail,
        String code,
        @Nullable String field) {

    static Problem of(Throwable error) {
        ApiException refusal = explain(error);
        HttpStatus status = HttpStatus.valueOf(refusal.getStatusCode().value());
        return new Problem(
                "about:blank",
                status.getReasonPhrase(),
                status.value(),
                String.valueOf(refusal.getReason()),
                refusal.code(),
                refusal.field().isEmpty() ? null : refusal.field());
    }

    /** The framework's own messages name our classes, so none is passed on. */
    private static ApiException explain(Throwable error) {
        List<Throwable> causes =
                Stream.iterate(error, Objects::nonNull, Throwable::getCause).toList();
        return first(causes, ApiException.class)
                .or(() -> first(causes, MismatchedInputException.class).flatMap(Problem::wrongType))
                .or(() -> first(causes, TypeMismatchException.class)
                        .map(wrong -> ApiException.invalid(
                                String.valueOf(wrong.getPropertyName()), "has a value of the wrong type")))
                .or(() -> first(causes, MissingRequestValueException.class)
                        .map(missing -> ApiException.invalid(missing.getName(), "is required")))
                .orElseGet(() -> general(
                        error instanceof ErrorResponse response
                                ? HttpStatus.valueOf(response.getStatusCode().value())
                                : HttpStatus.INTERNAL_SERVER_ERROR));
    }

    private static Optional<ApiException> wrongType(MismatchedInputException wrong) {
        String path = wrong.getPath().stream()
                .map(JacksonException.Reference::getPropertyName)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("."));
        return path.isEmpty()
                ? Optional.empty()
                : Optional.of(ApiException.invalid(path, "has a value of the wrong type"));
    }

    private static ApiException general(HttpStatus status) {
        String detail = switch (status) {
            case BAD_REQUEST -> "The request cannot be read. Its body must be one JSON object in UTF-8.";
            case NOT_FOUND, METHOD_NOT_ALLOWED ->
                "There is no such call. %s lists them all.".formatted(OpenApiController.PATH);
            case UNSUPPORTED_MEDIA_TYPE, NOT_ACCEPTABLE ->
                "The API reads and writes application/json only. Check Content-Type and Accept.";
            case CONTENT_TOO_LARGE -> "The body is too large.";
            case TOO_MANY_REQUESTS -> "The server is reading too many large bodies. Repeat the call in a minute.";
            default -> "The call has failed. Repeat it later, with the same Idempotency-Key.";
        };
        return new ApiException(status, status.name().toLowerCase(Locale.ROOT).replace('_', '-'), detail);
    }

    private static <T> Optional<T> first(List<Throwable> causes, Class<T> type) {
        return causes.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
