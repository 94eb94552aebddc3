package org.bandeng;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.StoreTimeouts;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.r2dbc.health.ConnectionFactoryHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Warms up the PostgreSQL connection pool and detects an unresponsive database. */
@Configuration(proxyBeanMethods = false)
@Slf4j
class DatabaseConfiguration {

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    /** Each attempt may take up to {@code spring.r2dbc.pool.max-create-connection-time}: two minutes in total. */
    private static final int TRIES = 25;

    /** Load balancers give up after some seconds, too. */
    private static final Duration HEALTH_LIMIT = Duration.ofSeconds(4);

    @Bean
    static StoreTimeouts storeTimeouts() {
        return StoreTimeouts.DEFAULT;
    }

    /** Adds a timeout. Spring's own indicator waits forever if PostgreSQL hangs while a connection is idle. */
    @Bean
    static ReactiveHealthIndicator r2dbcHealthIndicator(ConnectionFactory connections) {
        ReactiveHealthIndicator unlimited = new ConnectionFactoryHealthIndicator(connections);
        return () -> unlimited
                .health()
                .timeout(HEALTH_LIMIT)
                .onErrorResume(
                        TimeoutException.class,
                        problem -> Mono.just(Health.down(problem).build()));
    }

    /**
     * Warms up the pool with retries. During startup, a slow machine may need longer to connect than a resident's message may
     * wait ({@code spring.r2dbc.pool.max-acquire-time}). That must not abort startup.
     */
    @Bean
    static BeanPostProcessor openFirstConnections() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean instanceof ConnectionPool pool) {
                    // This blocks only the startup thread. No requests are served yet.
                    pool.warmup()
                            .retryWhen(Retry.fixedDelay(TRIES, RETRY_DELAY)
                                    .filter(DatabaseConfiguration::isTimeout)
                                    .doBeforeRetry(retry -> log.info(
                                            "Still connecting to PostgreSQL: {}",
                                            retry.failure().toString()))
                                    .onRetryExhaustedThrow((spec, retry) -> retry.failure()))
                            .block();
                }
                return bean;
            }
        };
    }

    private static boolean isTimeout(Throwable problem) {
        return problem instanceof R2dbcTimeoutException || problem instanceof TimeoutException;
    }
}
