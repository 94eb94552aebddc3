package org.bandeng.ops.embedded;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;

/**
 * Controls a store's process through its PID file. The process may survive when the application is killed. It is then stopped
 * gracefully, so that it saves its data, and restarted. Nothing else can be using it, because this application has locked the
 * data directory.
 */
@Slf4j
final class ChildProcess {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final int POLL_MILLIS = 20;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private ChildProcess() {}

    /**
     * Stops the process named in the first line of a PID file, if it is running and matches, and deletes the file.
     *
     * @param program must occur in the process's command, because the PID may have been reused
     */
    static void stopOrphan(Path pidFile, Pattern program) throws IOException {
        if (stop(pidFile, program)) {
            log.warn("The process of {} had outlived its program and was stopped; nothing is lost", pidFile);
        }
    }

    /**
     * Stops the process.
     *
     * @return false if it was not running
     */
    static boolean stop(Path pidFile, Pattern program) throws IOException {
        if (!Files.exists(pidFile)) {
            return false;
        }
        Optional<ProcessHandle> process = running(pidFile, program);
        if (process.isPresent()) {
            process.get().destroy();
            await(process.get(), pidFile);
        }
        Files.deleteIfExists(pidFile);
        return process.isPresent();
    }

    /**
     * Restarts the process whenever it exits, for example after an out-of-memory kill.
     *
     * @param start starts the process; returns false if it is no longer needed
     */
    static void keepRunning(Path pidFile, Pattern program, Callable<Boolean> start) throws IOException {
        running(pidFile, program)
                .ifPresentOrElse(
                        process -> process.onExit().thenRunAsync(() -> restart(pidFile, program, start)),
                        () -> CompletableFuture.delayedExecutor(RETRY_DELAY.toSeconds(), TimeUnit.SECONDS)
                                .execute(() -> restart(pidFile, program, start)));
    }

    private static void restart(Path pidFile, Pattern program, Callable<Boolean> start) {
        try {
            if (start.call()) {
                keepRunning(pidFile, program, start);
            }
        } catch (Exception e) {
            log.error("The process of {} cannot be started again yet", pidFile, e);
            CompletableFuture.delayedExecutor(RETRY_DELAY.toSeconds(), TimeUnit.SECONDS)
                    .execute(() -> restart(pidFile, program, start));
        }
    }

    static Optional<ProcessHandle> running(Path pidFile, Pattern program) throws IOException {
        List<String> lines = new String(Files.readAllBytes(pidFile), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (lines.isEmpty() || !lines.get(0).strip().matches("[0-9]{1,9}")) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(lines.get(0).strip()))
                .filter(ProcessHandle::isAlive)
                .filter(running -> program.matcher(commandOf(running)).find())
                .filter(running -> !worksElsewhere(running, pidFile.resolveSibling("."), lines));
    }

    /** A copied PID file names the store of the original folder, which must go on. Each store works in its PID file's folder. */
    private static boolean worksElsewhere(ProcessHandle process, Path folder, List<String> pidLines) {
        File own = new File("/proc/%d/cwd".formatted(process.pid()));
        if (!own.exists() && pidLines.size() > 1) {
            // The system does not tell, but PostgreSQL does.
            own = new File(pidLines.get(1));
        }
        try {
            return own.exists() && !Files.isSameFile(own.toPath(), folder);
        } catch (IOException unknown) {
            return false;
        }
    }

    /** In a container, root may read only the command line of another user's process. */
    private static String commandOf(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        return info.command()
                .or(() -> info.commandLine().map(line -> line.replaceFirst("(?s) -.*", "")))
                .orElse("");
    }

    /**
     * Waits until the process exits or its PID file disappears; each store deletes that file last. The process may remain
     * listed as a zombie, because a container without an init process never reaps it.
     */
    private static void await(ProcessHandle process, Path pidFile) {
        Instant end = Instant.now().plus(STOP_TIMEOUT);
        while (process.isAlive() && Files.exists(pidFile)) {
            if (Instant.now().isAfter(end)) {
                throw new CannotStartException(
                        new BilingualText("Process %d of an earlier run (%s) does not stop.", "上次运行留下的进程 %d（%s）无法停止。")
                                .formatted(
                                        process.pid(), process.info().command().orElse("")),
                        new BilingualText("Stop it by hand and start again; nothing is lost.", "请手动停止它，再重新启动，数据不会丢失。"));
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CannotStartException.interrupted(e);
            }
        }
    }
}
