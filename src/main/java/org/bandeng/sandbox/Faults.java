package org.bandeng.sandbox;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.stereotype.Component;

/** Holds the faults that are switched on. They apply to all phones. */
@Component
@Conditional(SandboxMode.class)
public class Faults {

    /** Longer than any client timeout. */
    static final Duration TIMEOUT_DELAY = Duration.ofSeconds(20);

    private final Set<Fault> active = ConcurrentHashMap.newKeySet();

    public boolean has(Fault fault) {
        return active.contains(fault);
    }

    public Set<Fault> all() {
        return active.isEmpty() ? EnumSet.noneOf(Fault.class) : EnumSet.copyOf(active);
    }

    public void set(Set<Fault> faults) {
        active.retainAll(faults);
        active.addAll(faults);
    }
}
