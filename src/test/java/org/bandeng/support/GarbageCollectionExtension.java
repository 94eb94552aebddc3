package org.bandeng.support;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Collects the garbage before the first isolated class. Those classes depend on real time, and run when the others have nearly filled
 * the heap. A full collection during one of them would stop it for several seconds. JUnit finds this extension in
 * {@code META-INF/services}.
 */
public final class GarbageCollectionExtension implements BeforeAllCallback {

    private final AtomicBoolean collected = new AtomicBoolean();

    @Override
    public void beforeAll(ExtensionContext context) {
        if (context.getRequiredTestClass().isAnnotationPresent(Isolated.class) && !collected.getAndSet(true)) {
            System.gc();
        }
    }
}
