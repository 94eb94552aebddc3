package org.bandeng.api.open311;

import java.util.Set;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.Script;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Access settings for the Open311 API.
 *
 * @param apiKeys the keys that allow reporting; if there are none, reporting is disabled
 * @param hidden the categories that are neither published nor offered; null for the default, which publishes no complaints
 *     about neighbours
 */
@ConfigurationProperties("bandeng.open311")
public record Open311Properties(
        @DefaultValue({}) Set<String> apiKeys, @Nullable Set<String> hidden) {

    private static final String DISPUTE = "neighbour-dispute";

    public Open311Properties {
        apiKeys = Set.copyOf(apiKeys);
        hidden = hidden == null ? null : Set.copyOf(hidden);
    }

    /** Returns whether a category is listed as a service and can be reported. What is broken in a home is no public matter. */
    boolean offers(Script script) {
        return !HomeRepair.is(script.name()) && !(hidden == null ? Set.of(DISPUTE) : hidden).contains(script.name());
    }

    /** Returns whether a category is published. With the building and the time, a neighbour could tell who complained. */
    boolean publishes(Script script) {
        return !script.head().confidential()
                && !(hidden == null ? NeighbourComplaint.CATEGORIES : hidden).contains(script.name());
    }
}
