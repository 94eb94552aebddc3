package org.bandeng;

import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ReactorResourceFactory;

/** Gives the application its own Netty threads and connections instead of the JVM-wide ones, so that they stop with it. */
@Configuration(proxyBeanMethods = false)
class NettyConfiguration {

    /** The server is already drained, so the default quiet period of two seconds is unnecessary. */
    private static final Duration QUIET = Duration.ofMillis(100);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    @Bean
    ReactorResourceFactory reactorResourceFactory() {
        ReactorResourceFactory factory = new ReactorResourceFactory();
        factory.setUseGlobalResources(false);
        factory.setShutdownQuietPeriod(QUIET);
        factory.setShutdownTimeout(SHUTDOWN_TIMEOUT);
        return factory;
    }
}
