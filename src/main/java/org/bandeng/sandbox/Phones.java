package org.bandeng.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.wechat.SandboxMode;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Holds all simulated phones. Their chats are stored in files and survive restarts. */
@Component
@Conditional(SandboxMode.class)
@Slf4j
public class Phones {

    private static final String OPEN_ID = "oSandbox[A-Za-z0-9_-]{8,40}";

    /** Shown in the chat. */
    public static final String UNFOLLOWED = "已取消关注";

    private final Path folder;
    private final JsonMapper json;
    private final Clock clock;
    private final Map<String, Phone> byOpenId = new ConcurrentHashMap<>();
    private final Sinks.Many<String> changes = Sinks.many().multicast().directBestEffort();

    Phones(@Value("${bandeng.data-dir}") Path dataDir, JsonMapper json, Clock clock) {
        this.folder = dataDir.resolve("sandbox").toAbsolutePath().normalize();
        this.json = json;
        this.clock = clock;
    }

    /** Returns the phone with this openid, creating it if needed. Returns empty if the openid is not in the sandbox's format. */
    public Optional<Phone> find(String openId) {
        return openId.matches(OPEN_ID) ? Optional.of(byOpenId.computeIfAbsent(openId, this::load)) : Optional.empty();
    }

    public void addResidentMessage(Phone phone, String text, String picture) {
        add(phone, new Phone.Line(now(), "me", text, picture, Map.of()));
    }

    public void addAccountText(Phone phone, String text, Map<String, String> choices) {
        add(phone, new Phone.Line(now(), "account", text, "", choices));
    }

    public void addAccountPicture(Phone phone, String picture) {
        add(phone, new Phone.Line(now(), "account", "", picture, Map.of()));
    }

    public void addTemplateMessage(Phone phone, String text) {
        add(phone, new Phone.Line(now(), "template", text, "", Map.of()));
    }

    public void addSystemNotice(Phone phone, String text) {
        add(phone, new Phone.Line(now(), "notice", text, "", Map.of()));
    }

    /** Emits a phone's openid whenever its chat gets a new line. */
    public Flux<String> changes() {
        return changes.asFlux();
    }

    /** Completes the change stream before graceful shutdown, which open event streams would otherwise delay. */
    @EventListener(ContextClosedEvent.class)
    void close() {
        changes.tryEmitComplete();
    }

    private void add(Phone phone, Phone.Line line) {
        phone.add(line);
        try {
            Files.createDirectories(folder);
            Files.writeString(
                    file(phone.openId()),
                    json.writeValueAsString(line) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("The simulated phone has no memory left", e);
        }
        changes.emitNext(phone.openId(), Sinks.EmitFailureHandler.busyLooping(Duration.ofSeconds(1)));
    }

    /**
     * Loads a phone from its file. Quotas are not stored, so a phone with a chat gets a full quota, as if the resident had just
     * written.
     */
    private Phone load(String openId) {
        List<Phone.Line> lines = List.of();
        if (Files.exists(file(openId))) {
            try (Stream<String> stored = Files.lines(file(openId))) {
                lines = stored.map(line -> json.readValue(line, Phone.Line.class))
                        .toList();
            } catch (IOException | JacksonException e) {
                log.warn("A simulated phone has forgotten its chat", e);
            }
        }
        boolean unfollowed = lines.stream()
                .filter(line -> line.from().equals("notice"))
                .reduce((earlier, later) -> later)
                .filter(last -> last.text().equals(UNFOLLOWED))
                .isPresent();
        Phone phone = new Phone(openId, lines, !lines.isEmpty() && !unfollowed);
        if (!lines.isEmpty()) {
            phone.renewQuota(Phone.Interaction.WROTE, Instant.now(clock));
        }
        return phone;
    }

    private Path file(String openId) {
        return folder.resolve(openId + ".jsonl");
    }

    private long now() {
        return clock.millis();
    }
}
