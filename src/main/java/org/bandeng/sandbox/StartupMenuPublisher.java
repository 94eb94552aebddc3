package org.bandeng.sandbox;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.Settings;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.SandboxMode;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Publishes the menu at each start because the sandbox, unlike WeChat, does not persist it. It leaves a real account alone. */
@Component
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
@Slf4j
class StartupMenuPublisher implements DisposableBean {

    private final AccountMenu menu;
    private final Settings settings;
    private final Disposable.Swap publication = Disposables.swap();

    @EventListener(ApplicationReadyEvent.class)
    void publish() {
        if (!menu.entries().isEmpty()) {
            // A slow machine may need several tries.
            publication.update(Mono.defer(() -> settings.isSandbox() ? menu.publish() : Mono.<Void>empty())
                    .retryWhen(Retry.backoff(5, Duration.ofSeconds(1)))
                    .subscribe(done -> {}, problem -> log.warn("The sandbox has no menu", problem)));
        }
    }

    @Override
    public void destroy() {
        publication.dispose();
    }
}
