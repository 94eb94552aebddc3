package org.bandeng;

import java.time.Duration;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ReactorResourceFactory;
import reactor.netty.NettyPipeline;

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

    @Bean
    NettyServerCustomizer lingeringClose() {
        return server -> server.doOnChannelInit((_, channel, _) -> {
            // HTTP/2 has another codec, and ends a refused body without closing the connection.
            if (channel.pipeline().get(NettyPipeline.HttpCodec) != null) {
                channel.pipeline().addAfter(NettyPipeline.HttpCodec, "lingeringClose", new LingeringClose());
            }
        });
    }
}
