package org.bandeng.open311;

import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Access settings for the Open311 API.
 *
 * @param apiKeys the keys that allow reporting; if there are none, reporting is disabled
 * @param hidden the categories that are not published
 */
@ConfigurationProperties("bandeng.open311")
public record Open311Properties(
        @DefaultValue({}) Set<String> apiKeys,
        @DefaultValue("neighbour-dispute") Set<String> hidden) {
    public Open311Properties {
        apiKeys = Set.copyOf(apiKeys);
        hidden = Set.copyOf(hidden);
    }
}
