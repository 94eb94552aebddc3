package org.bandeng.sample;

import static org.bandeng.data.ValidationException.require;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.api.webhook.WebhookRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.outside.OutsideService;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.setup.SandboxData;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.wechat.wecom.WeComApp;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Service;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Loads the sample month in the background: completely or not at all. */
@Service
@RequiredArgsConstructor
@Slf4j
public class SampleMonthService implements SmartInitializingSingleton {
    private static final String UNFINISHED = "unfinished";
    private static final String LOADED = "loaded";
    private static final Duration LONGEST_STEP = Duration.ofMinutes(1);

    private final SamplePlayer player;
    private final ProgramPause pause;
    private final StoredSettings settings;
    private final SandboxDataRepository sandboxData;
    private final SandboxCleanup cleanup;
    private final GroupRobot robot;
    private final WeComApp weCom;
    private final WebhookRepository webhooks;
    private final List<OutsideService> services;
    private final AtomicBoolean loading = new AtomicBoolean();
    private final Disposable.Swap running = Disposables.swap();
    private volatile int percent;

    /** Deletes half a month before any job can escalate its tickets. */
    @Override
    public void afterSingletonsInstantiated() {
        deleteUnfinished().block(LONGEST_STEP);
    }

    /** Starts the load, unless it runs or is done. Fails with a {@link ValidationException} if it is refused. */
    public Mono<Void> start(StaffId admin) {
        return check().doOnNext(demo -> {
                    if (!isLoaded() && loading.compareAndSet(false, true)) {
                        percent = 0;
                        // The load outlives its request.
                        running.replace(pause.during(load(admin))
                                .doFinally(end -> loading.set(false))
                                .subscribe(
                                        null, problem -> log.error("The sample month could not be loaded", problem)));
                    }
                })
                .then();
    }

    /** Returns the progress in percent; empty if no load runs. */
    public Optional<Integer> progress() {
        return loading.get() ? Optional.of(percent) : Optional.empty();
    }

    public boolean isLoaded() {
        return settings.get(OfficeSettings.SAMPLE_MONTH).equals(LOADED);
    }

    @EventListener(ContextClosedEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void stop() {
        running.dispose();
    }

    private Mono<SandboxData.Demo> check() {
        return Mono.defer(webhooks::all)
                .flatMap(hooks -> {
                    require(settings.isSandbox(), "sample-real", "");
                    require(
                            hooks.isEmpty() && !robot.isConfigured() && !weCom.isReal() && !hasLanguageModel(),
                            "sample-outside",
                            "");
                    return sandboxData.find();
                })
                .map(SandboxData::demo)
                .doOnNext(demo -> require(demo.isPresent(), "sample-no-demo", ""));
    }

    private boolean hasLanguageModel() {
        return services.stream().anyMatch(service -> service.name().equals("llm") && service.isConfigured());
    }

    /** Checks again, because a request that was under way may have changed a setting. */
    private Mono<Void> load(StaffId admin) {
        return check().delayUntil(demo -> deleteUnfinished().then(mark(UNFINISHED)))
                .flatMapMany(demo -> player.play(admin, demo.staff()))
                .timeout(LONGEST_STEP)
                .doOnNext(done -> percent = done)
                .then(mark(LOADED))
                .onErrorResume(
                        problem -> deleteUnfinished().timeout(LONGEST_STEP).then(Mono.error(problem)));
    }

    private Mono<Void> mark(String state) {
        return settings.save(Map.of(OfficeSettings.SAMPLE_MONTH, state));
    }

    private Mono<Void> deleteUnfinished() {
        return settings.get(OfficeSettings.SAMPLE_MONTH).equals(UNFINISHED) ? cleanup.deleteSample() : Mono.empty();
    }
}
