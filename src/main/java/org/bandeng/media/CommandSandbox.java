package org.bandeng.media;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import lombok.extern.slf4j.Slf4j;

/**
 * Runs an external program on an untrusted file. To contain exploits, the program has no network and limited memory, and sees
 * only its own folder and the system's programs.
 *
 * <p>This needs <a href="https://github.com/containers/bubblewrap">bubblewrap</a>. Where it is missing or not allowed, as in
 * most containers, only time and memory are limited.
 */
@Slf4j
final class CommandSandbox {

    /** Kilobytes; a picture of 48 million pixels needs a third of it. */
    private static final int MAX_MEMORY_KB = 1024 * 1024;

    /** The shell's exit code for "command not found". */
    private static final int NO_SUCH_PROGRAM = 127;

    private static final List<String> MEMORY_LIMIT_COMMAND =
            List.of("sh", "-c", "ulimit -v " + MAX_MEMORY_KB + " 2>/dev/null; exec \"$@\"", "sh");

    private static final List<String> BUBBLEWRAP_COMMAND = List.of(
            "bwrap --unshare-all --die-with-parent --new-session --clearenv --ro-bind /usr /usr --ro-bind-try /lib /lib"
                    .concat(" --ro-bind-try /lib64 /lib64 --ro-bind-try /bin /bin --dev /dev --tmpfs /tmp")
                    .split(" "));

    private final String program;
    private final boolean isolated;

    /** @param program a name that is looked up like any command, or a path */
    CommandSandbox(String program) {
        this.program = program;
        this.isolated = canIsolate();
        log.info(
                "{} reads residents' photos {}",
                program,
                isolated ? "in a sandbox" : "without a sandbox: no bubblewrap");
    }

    /** Returns whether bubblewrap works here and the program is available inside it. */
    private boolean canIsolate() {
        List<String> look = new ArrayList<>(BUBBLEWRAP_COMMAND);
        look.addAll(List.of("sh", "-c", "command -v \"$0\"", program));
        try {
            return exitCode(look, 5) == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    /**
     * Runs the program and waits for it to exit.
     *
     * @param folder the only folder that the isolated program can read and write
     * @throws IOException if the program is missing or times out
     */
    void run(Path folder, int seconds, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (isolated) {
            command.addAll(BUBBLEWRAP_COMMAND);
            command.addAll(List.of("--bind", folder.toString(), folder.toString()));
        }
        command.addAll(MEMORY_LIMIT_COMMAND);
        command.add(program);
        command.addAll(List.of(arguments));
        if (exitCode(command, seconds) == NO_SUCH_PROGRAM) {
            throw new IOException("There is no program " + program);
        }
    }

    /** Returns whether the program is also isolated from files and the network. */
    boolean isIsolated() {
        return isolated;
    }

    private static int exitCode(List<String> command, int seconds) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (process.waitFor(seconds, TimeUnit.SECONDS)) {
                return process.exitValue();
            }
            throw new IOException(command.get(0) + " took longer than " + seconds + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Stopped while another program ran", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
