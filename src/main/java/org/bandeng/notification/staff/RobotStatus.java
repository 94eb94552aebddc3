package org.bandeng.notification.staff;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.DueJob;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Remembers whether the last message reached the group, so that the pages can warn of a robot that has stopped working. A job
 * stores the result for other instances and the next start, because posting must not wait for the database.
 */
@Component
@RequiredArgsConstructor
public class RobotStatus {

    private static final String SETTING = "setup.robot-failure";

    private final StoredSettings settings;
    private final AtomicReference<@Nullable String> unsaved = new AtomicReference<>();

    /** Returns why the last message did not arrive, or an empty string if it did. */
    public String failure() {
        return Objects.requireNonNullElseGet(unsaved.get(), () -> settings.get(SETTING));
    }

    public void failed(String reason) {
        unsaved.set(reason);
    }

    /** Forgets a failure, because a message has arrived or the robot was removed. */
    public void clear() {
        unsaved.set("");
    }

    @DueJob
    Mono<Void> save() {
        return Mono.fromSupplier(unsaved::get)
                .flatMap(result -> settings.save(Map.of(SETTING, result))
                        .doOnSuccess(saved -> unsaved.compareAndSet(result, null)));
    }
}
