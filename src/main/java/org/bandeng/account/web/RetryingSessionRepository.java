package org.bandeng.account.web;

import io.lettuce.core.RedisCommandTimeoutException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.serializer.SerializationException;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.Session;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Retries a session lookup once after a Redis timeout. A small machine is briefly slow after startup, which should not cause an
 * error page.
 */
@Configuration(proxyBeanMethods = false)
class RetryingSessionRepository {

    @Bean
    static BeanPostProcessor sessionsThatAreAskedForTwice() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof ReactiveSessionRepository<?> sessions ? new RetryOnce<>(sessions) : bean;
            }
        };
    }

    private record RetryOnce<S extends Session>(ReactiveSessionRepository<S> sessions)
            implements ReactiveSessionRepository<S> {
        @Override
        public Mono<S> createSession() {
            return sessions.createSession();
        }

        @Override
        public Mono<Void> save(S session) {
            // A logout may end the session during another request, which then has nothing left to save.
            return sessions.save(session)
                    .onErrorResume(
                            IllegalStateException.class,
                            problem -> findById(session.getId()).flatMap(stillThere -> Mono.error(problem)));
        }

        @Override
        public Mono<S> findById(String id) {
            return Mono.defer(() -> sessions.findById(id))
                    .retryWhen(Retry.max(1).filter(RetryOnce::isTimeout))
                    // An earlier release wrote this session. The user must log in again.
                    .onErrorResume(
                            SerializationException.class,
                            old -> sessions.deleteById(id).then(Mono.empty()));
        }

        @Override
        public Mono<Void> deleteById(String id) {
            return sessions.deleteById(id);
        }

        private static boolean isTimeout(Throwable problem) {
            return problem instanceof QueryTimeoutException || problem instanceof RedisCommandTimeoutException;
        }
    }
}
