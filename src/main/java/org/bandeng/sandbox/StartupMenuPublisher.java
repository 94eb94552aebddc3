package org.bandeng.sandbox;

import java.time.Duration;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.SandboxMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.util.retry.Retry;

/** Publishes the menu at each start because the sandbox, unlike WeChat, does not persist it. */
@Component
@Conditional(SandboxMode.class)
class StartupMenuPublisher implements DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(StartupMenuPublisher.class);

    private final AccountMenu menu;
    private final Disposable.Swap publication = Disposables.swap();

    StartupMenuPublisher(AccountMenu menu) {
        this.menu = menu;
    }

    @EventListener(ApplicationReadyEvent.class)
    void publish() {
        if (!menu.entries().isEmpty()) {
            // A slow machine may need several tries.
            publication.update(menu.publish()
                    .retryWhen(Retry.backoff(5, Duration.ofSeconds(1)))
                    .subscribe(done -> {}, problem -> LOG.warn("The sandbox has no menu", problem)));
        }
    }

    @Override
    public void destroy() {
        publication.dispose();
    }
}
