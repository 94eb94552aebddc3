package org.bandeng.ops.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;

/** Lets root start PostgreSQL, which refuses to run as root. */
final class UnprivilegedUser {

    private static final String UID = "unix:uid";
    private static final int NOBODY = 65_534;

    /** A user namespace hides that the user is root. The files stay root's. */
    private static final List<String> IN_NAMESPACE = List.of("unshare", "--user");

    /**
     * Most containers forbid user namespaces, but let root change its user. That user keeps the right to pass root's private
     * folders, which stay closed to other processes. Without the secure bit, {@code access(2)} would ignore that right.
     */
    private static final List<String> AS_NOBODY = List.of(
            "setpriv",
            "--reuid=" + NOBODY,
            "--regid=" + NOBODY,
            "--clear-groups",
            "--securebits=+no_setuid_fixup",
            "--inh-caps=+dac_override",
            "--ambient-caps=+dac_override");

    private UnprivilegedUser() {}

    /**
     * Returns the command that must precede PostgreSQL's programs; empty unless this is root on Linux. Gives existing data to
     * the user that the command leads to.
     *
     * @param data PostgreSQL's data directory; need not exist yet
     */
    static List<String> prefixFor(Path data) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")
                || !System.getProperty("user.name").equals("root")) {
            return List.of();
        }
        if (works(IN_NAMESPACE)) {
            changeOwner(data, 0);
            return IN_NAMESPACE;
        }
        if (works(AS_NOBODY)) {
            changeOwner(data, NOBODY);
            return AS_NOBODY;
        }
        throw new CannotStartException(
                new BilingualText(
                        "PostgreSQL refuses to run as root, and neither \"unshare --user\" nor \"setpriv\" works here.",
                        "PostgreSQL 不允许以 root 运行，而这台机器上 unshare --user 和 setpriv 都不可用。"),
                new BilingualText(
                        "Run Bandeng as another user; or use a PostgreSQL of your own: --spring.r2dbc.url=r2dbc:postgresql://host/database",
                        "请改用普通用户启动，或连接自备的 PostgreSQL：--spring.r2dbc.url=r2dbc:postgresql://host/database"));
    }

    private static boolean works(List<String> prefix) {
        try {
            Process trial = new ProcessBuilder(
                            Stream.concat(prefix.stream(), Stream.of("true")).toList())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return trial.waitFor() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CannotStartException.interrupted(e);
        } catch (IOException notInstalled) {
            return false;
        }
    }

    /** Changes the folder itself last, so that the next start completes an interrupted change. */
    private static void changeOwner(Path data, int uid) throws IOException {
        if (!Files.exists(data) || Files.getAttribute(data, UID).equals(uid)) {
            return;
        }
        try (Stream<Path> files = Files.walk(data.toRealPath())) {
            for (Path file : files.skip(1).toList()) {
                Files.setAttribute(file, UID, uid, LinkOption.NOFOLLOW_LINKS);
            }
        }
        Files.setAttribute(data, UID, uid);
    }
}
