package org.bandeng.data;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Input breaks a rule. Pages show the message {@code rejected.CODE}, and nothing was changed. */
public class ValidationException extends RuntimeException {

    private final String code;
    private final String field;
    /**
     * Creates the exception.
     *
     * @param field the name of the invalid form field; empty if no single field is at fault
     */
    public ValidationException(String code, String field) {
        super(code + " " + field);
        this.code = code;
        this.field = field;
    }
    /** Creates the exception for a rule that concerns no single field. */
    protected ValidationException(String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.field = "";
    }

    /** Throws unless the rule holds. */
    public static void require(boolean rule, String code, String field) {
        if (!rule) {
            throw new ValidationException(code, field);
        }
    }
    /** Fails with the code, for a rule that concerns no single field. */
    public static <T> Mono<T> error(String code) {
        return Mono.error(() -> new ValidationException(code, ""));
    }

    public String code() {
        return code;
    }

    public String field() {
        return field;
    }
}
