package org.bandeng;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.time.Duration;
import org.bandeng.data.AutoReadHandler;
import org.bandeng.data.ResponseTimeoutHandler;
import org.bandeng.data.WellFormedText;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializationContext;
import org.springframework.data.redis.serializer.StringRedisSerializer;

/** Configures how Lettuce sends commands and publishes responses. */
@Configuration(proxyBeanMethods = false)
class RedisConfiguration {

    private static final int THREADS = 8;

    /**
     * Publishes responses on separate threads. Otherwise downstream work, such as page rendering, blocks the single Redis I/O
     * thread and other commands time out.
     */
    @Bean
    LettuceClientOptionsBuilderCustomizer publishOnScheduler() {
        return options -> options.publishOnScheduler(true);
    }

    /**
     * Uses more threads than a small machine has cores. A page's first rendering is slow there, and two at once would make all
     * commands time out.
     */
    @Bean
    ClientResourcesBuilderCustomizer threadsForAnswers() {
        return resources -> resources.computationThreadPoolSize(THREADS);
    }

    /** Keeps a connection from hanging, and batches concurrent commands into one socket write, so that Redis wakes up only once. */
    @Bean
    ClientResourcesBuilderCustomizer channelHandlers(DataRedisProperties redis) {
        return resources -> resources.nettyCustomizer(new NettyCustomizer() {
            @Override
            public void afterChannelInitialized(Channel channel) {
                if (redis.getSentinel() != null || redis.getCluster() != null) {
                    // A hung master never closes the connection. Until then Lettuce does not ask the sentinels for
                    // another, and piles up commands for it.
                    channel.pipeline().addFirst(new ResponseTimeoutHandler(Duration.ofSeconds(5)));
                }
                channel.pipeline()
                        .addFirst(new AutoReadHandler())
                        .addFirst(new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
            }
        });
    }

    /** Replaces Spring's template with one that sends keys and values as {@link WellFormedText}. */
    @Bean
    ReactiveStringRedisTemplate reactiveStringRedisTemplate(ReactiveRedisConnectionFactory connections) {
        StringRedisSerializer wellFormed = new StringRedisSerializer() {
            @Override
            public byte[] serialize(@Nullable String value) {
                return super.serialize(value == null ? null : WellFormedText.of(value));
            }
        };
        return new ReactiveStringRedisTemplate(connections, RedisSerializationContext.fromSerializer(wellFormed));
    }
}
