package org.bandeng.account.web;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The application's public base URL: {@code bandeng.public-url}, such as https://bench.example.org. It must be a web domain of
 * the official account (网页授权域名). In the sandbox it defaults to localhost.
 */
@Component
@RequiredArgsConstructor
public class PublicAddress {

    public static final String SETTING = "bandeng.public-url";

    private final Settings settings;
    private final Environment environment;

    /** Returns the URL without a trailing slash. It is empty if unknown; links to pages cannot be built then. */
    public Optional<String> get() {
        String configured = settings.get(SETTING);
        if (!configured.isBlank()) {
            return Optional.of(configured.strip().replaceFirst("/+$", ""));
        }
        return settings.isSandbox()
                ? Optional.of("http://localhost:" + environment.getProperty("local.server.port", "8080"))
                : Optional.empty();
    }
}
