package org.bandeng.support;

import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lends each test class something that is expensive to make. No two classes have the same one at a time. */
public final class Pool<T> {

    private final Deque<T> idle = new ConcurrentLinkedDeque<>();

    @SuppressWarnings("ThreadLocalUsage") // Each pool is a static constant.
    private final ThreadLocal<T> lent = new ThreadLocal<>();

    private final Supplier<T> factory;
    private final Consumer<T> reset;

    /** @param reset takes back what a class has done, so that the order of the classes does not matter */
    public Pool(Supplier<T> factory, Consumer<T> reset) {
        this.factory = factory;
        this.reset = reset;
    }

    /** Returns the one of the present test class. Call it on the test's own thread. */
    public T get() {
        if (lent.get() == null) {
            T item = Objects.requireNonNullElseGet(idle.poll(), factory);
            lent.set(item);
            TestClassEnd.add(() -> {
                lent.remove();
                reset.accept(item);
                idle.push(item);
            });
        }
        return lent.get();
    }
}
