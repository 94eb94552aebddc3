package org.bandeng;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.time.Duration;
import org.bandeng.data.ResponseTimeoutHandler;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** How Lettuce sends commands and hands on what Redis answers. */
@Configuration(proxyBeanMethods = false)
class RedisConfiguration {

    private static final int THREADS = 8;

    /**
     * On threads of their own: otherwise whatever follows an answer, such as the rendering of a page, runs on the one thread
     * that reads from Redis, and every other command times out meanwhile.
     */
    @Bean
    LettuceClientOptionsBuilderCustomizer publishOnScheduler() {
        return options -> options.publishOnScheduler(true);
    }

    /**
     * More of those threads than there are cores: the first rendering of a page takes long on a small machine, and two of them at
     * once would keep everybody's commands waiting until they time out.
     */
    @Bean
    ClientResourcesBuilderCustomizer threadsForAnswers() {
        return resources -> resources.computationThreadPoolSize(THREADS);
    }

    /** Commands of the same moment share one write to the socket, and Redis wakes up once for them. */
    @Bean
    ClientResourcesBuilderCustomizer channelHandlers(DataRedisProperties redis) {
        return resources -> resources.nettyCustomizer(new NettyCustomizer() {
            @Override
            public void afterChannelInitialized(Channel channel) {
                if (redis.getSentinel() != null) {
                    // Lettuce asks the sentinels for the master only when it connects, and a master that hangs closes
                    // nothing.
                    channel.pipeline().addFirst(new ResponseTimeoutHandler(Duration.ofSeconds(5)));
                }
                channel.pipeline()
                        .addFirst(new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
            }
        });
    }
}
