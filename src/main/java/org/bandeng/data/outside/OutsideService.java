package org.bandeng.data.outside;

import java.util.List;
import reactor.core.publisher.Mono;

/**
 * An optional service on another server. Each bean has a section on the page {@code /inbox/services}, whether it is configured or
 * not, with the texts {@code services.NAME} and {@code services.NAME.off}.
 */
public interface OutsideService {

    /** Returns the name in the database and in message keys, such as {@code llm} or {@code speech}. */
    String name();

    boolean isConfigured();

    /** Returns what is switched on: the name if the service is configured, and {@code NAME.OPTION} for an option that sends more. */
    default List<String> uses() {
        return isConfigured() ? List.of(name()) : List.of();
    }

    /** Returns what the page says about the configuration, such as the model and the host. It holds no secret. */
    String description();

    DailyBudget budget();

    /** Makes one call through {@link ServiceCalls} that holds no resident's data. Never fails. */
    Mono<CallResult> test();
}
