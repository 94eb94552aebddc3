package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.PlaceRepository;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.notification.ManualRelay;
import org.bandeng.ticket.routing.WorkloadListener;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** A state to which a running program can return: its tables, scripts and memory, and its time if tests move that. */
public final class ProgramSnapshot {

    private static final RedisScript<Long> DELETE_ALL_BUT_SESSIONS = RedisScript.of("""
    for _, key in ipairs(redis.call('keys', '*')) do
      if not string.find(key, 'session', 1, true) then redis.call('del', key) end
    end
    return 0""", Long.class);

    private final TestProgram program;
    private final DatabaseSnapshot database;
    private final MemorySnapshot memory;
    private final Map<Path, String> dialogs;
    private final Instant time;

    /** Takes it once the program has settled. The jobs stay paused. */
    public static ProgramSnapshot of(TestProgram program) {
        AtomicReference<ProgramSnapshot> taken = new AtomicReference<>();
        Standstill.during(program, () -> {
            // Otherwise each restore would send these messages again.
            new ManualRelay(program).sendDue();
            taken.set(new ProgramSnapshot(program));
        });
        return taken.get();
    }

    private ProgramSnapshot(TestProgram program) {
        this.program = program;
        this.database = new DatabaseSnapshot(program);
        this.memory = new MemorySnapshot(program);
        this.dialogs = readDialogs();
        this.time = program.bean(Clock.class).instant();
    }

    /** Takes back what tests have done since. Only logins stay. The jobs stay paused. */
    public void restore() {
        Standstill.during(program, this::restoreSettled);
    }

    private void restoreSettled() {
        database.restore();
        if (program.bean(Clock.class) instanceof MutableClock clock) {
            clock.rewindTo(time);
        }
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        redis.execute(DELETE_ALL_BUT_SESSIONS).blockLast();
        restoreDialogs();
        memory.restore();
        reloadDirectory(program);
    }

    static void reloadDirectory(TestProgram program) {
        program.bean(PlaceRepository.class).invalidateCache();
        program.bean(AreaRoleRepository.class).invalidateCache();
        program.bean(WorkloadListener.class).reload().block();
    }

    private Map<Path, String> readDialogs() {
        try {
            Map<Path, String> texts = new HashMap<>();
            for (Path file : DialogFolder.files(Path.of(program.property("bandeng.dialogs.path")))) {
                texts.put(file, Files.readString(file));
            }
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restoreDialogs() {
        try {
            Map<Path, String> present = readDialogs();
            for (Map.Entry<Path, String> file : dialogs.entrySet()) {
                if (!file.getValue().equals(present.remove(file.getKey()))) {
                    Files.writeString(file.getKey(), file.getValue());
                }
            }
            for (Path added : present.keySet()) {
                Files.delete(added);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
