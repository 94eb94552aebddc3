package org.bandeng.support;

import com.github.benmanes.caffeine.cache.Cache;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.data.ReadThroughCache;
import org.reactivestreams.Publisher;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.Disposable;

/**
 * What a program's beans keep in memory: their changeable fields, atomic values, maps, collections and caches. It reads
 * the fields by reflection, so that the program needs no methods that only tests call.
 */
final class MemorySnapshot {

    private final List<Runnable> restorers = new ArrayList<>();

    MemorySnapshot(TestProgram program) {
        for (Object bean : program.ownBeans()) {
            ReflectionUtils.doWithFields(
                    bean.getClass(),
                    field -> remember(bean, field),
                    field -> !Modifier.isStatic(field.getModifiers())
                            && field.getDeclaringClass().getName().startsWith("org.bandeng"));
        }
    }

    private void remember(Object bean, Field field) throws IllegalAccessException {
        ReflectionUtils.makeAccessible(field);
        Object value = field.get(bean);
        if (!Modifier.isFinal(field.getModifiers())) {
            restorers.add(() -> ReflectionUtils.setField(field, bean, value));
        } else if (value instanceof AtomicReference<?> reference) {
            remember(reference);
        } else if (value instanceof AtomicBoolean flag) {
            boolean first = flag.get();
            restorers.add(() -> flag.set(first));
        } else if (value instanceof AtomicInteger counter) {
            int first = counter.get();
            restorers.add(() -> counter.set(first));
        } else if (value instanceof AtomicLong counter) {
            long first = counter.get();
            restorers.add(() -> counter.set(first));
        } else if (value instanceof Map<?, ?> map) {
            remember(map);
        } else if (value instanceof Collection<?> collection) {
            remember(collection);
        } else if (value instanceof Cache<?, ?> cache) {
            restorers.add(cache::invalidateAll);
        } else if (value instanceof ReadThroughCache<?, ?>) {
            restorers.add(((Cache<?, ?>) ReflectionTestUtils.getField(value, "copies"))::invalidateAll);
        }
    }

    /** A subscription or a call under way is no value to return to. */
    private <T> void remember(AtomicReference<T> reference) {
        T value = reference.get();
        if (!(value instanceof Disposable || value instanceof Publisher)) {
            restorers.add(() -> reference.set(value));
        }
    }

    /** An unchanged map is left alone, because it may be immutable. */
    private <K, V> void remember(Map<K, V> map) {
        Map<K, V> first = new LinkedHashMap<>(map);
        restorers.add(() -> {
            if (!first.equals(map)) {
                map.clear();
                map.putAll(first);
            }
        });
    }

    private <T> void remember(Collection<T> collection) {
        List<T> first = new ArrayList<>(collection);
        restorers.add(() -> {
            if (!first.equals(new ArrayList<>(collection))) {
                collection.clear();
                collection.addAll(first);
            }
        });
    }

    void restore() {
        restorers.forEach(Runnable::run);
    }
}
