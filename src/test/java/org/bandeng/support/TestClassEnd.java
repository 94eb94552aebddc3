package org.bandeng.support;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs actions when the present test class has ended, the latest first. Classes run side by side, each on one thread. JUnit finds
 * this extension in {@code META-INF/services}.
 */
public final class TestClassEnd implements AfterAllCallback {

    private static final ThreadLocal<Deque<Runnable>> ACTIONS = ThreadLocal.withInitial(ArrayDeque::new);

    static void add(Runnable action) {
        ACTIONS.get().push(action);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Deque<Runnable> actions = ACTIONS.get();
        while (context.getEnclosingTestClasses().isEmpty() && !actions.isEmpty()) {
            actions.pop().run();
        }
    }
}
