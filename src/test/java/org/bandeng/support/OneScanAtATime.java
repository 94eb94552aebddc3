package org.bandeng.support;

import java.util.concurrent.locks.ReentrantLock;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.index.CandidateComponentsIndexLoader;

/**
 * Lets one starting program at a time look for its components. Spring keeps one index of them for the whole JVM, and each scan adds
 * to it without a lock. Spring finds this listener in {@code META-INF/spring.factories}.
 */
final class OneScanAtATime implements ApplicationListener<SpringApplicationEvent>, BeanDefinitionRegistryPostProcessor {

    private static final ReentrantLock LOCK = new ReentrantLock();

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationPreparedEvent prepared) {
            prepared.getApplicationContext().addBeanFactoryPostProcessor(this);
        } else if (event instanceof ApplicationFailedEvent && LOCK.isHeldByCurrentThread()) {
            LOCK.unlock();
        }
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        LOCK.lock();
        CandidateComponentsIndexLoader.clearCache();
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        LOCK.unlock();
    }
}
