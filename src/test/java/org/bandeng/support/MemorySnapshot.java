package org.bandeng.support;

import com.github.benmanes.caffeine.cache.Cache;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.data.ReadThroughCache;
import org.reactivestreams.Publisher;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.Disposable;

/**
 * What a program's beans keep in memory: the values of their volatile fields and atomic references, and their caches. It reads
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
        if (Modifier.isVolatile(field.getModifiers())) {
            restorers.add(() -> ReflectionUtils.setField(field, bean, value));
        } else if (value instanceof AtomicReference<?> reference) {
            remember(reference);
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

    void restore() {
        restorers.forEach(Runnable::run);
    }
}
