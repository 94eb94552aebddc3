package org.bandeng.ops.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.jspecify.annotations.Nullable;

/** The data directory, locked by one running instance. The operating system releases the lock however the process ends. */
final class DataDirectory implements AutoCloseable {

    /** Closing any channel to a lock's file releases this process's lock, so the files of these directories are not opened again. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private final Path path;
    private final FileChannel lock;

    private DataDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Refuses to run as root on another user's data. PostgreSQL runs only as the data's owner, and root must not leave its own
     * files there.
     */
    static void checkOwner(Path path) throws IOException {
        Path folder = path.resolve("postgresql");
        String owner = Files.exists(folder) ? Files.getOwner(folder).getName() : "root";
        if (!owner.equals("root") && System.getProperty("user.name").equals("root")) {
            throw new CannotStartException(
                    new BilingualText("The data in \"%s\" belong to the user %s.", "“%s”中的数据属于用户 %s。")
                            .formatted(path, owner),
                    new BilingualText("Run this as that user: sudo -u %s …", "请以该用户的身份运行：sudo -u %s …")
                            .formatted(owner));
        }
    }

    /**
     * Locks the directory, creating it if necessary.
     *
     * @throws CannotStartException if another instance has locked it or it is not writable
     */
    static DataDirectory acquire(Path path) {
        try {
            restrictToOwner(Files.createDirectories(path));
            FileChannel channel = FileChannel.open(
                    path.resolve("bandeng.lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
            if (lock(channel) == null) {
                BilingualText holder = holder(channel);
                channel.close();
                throw CannotStartException.temporary(
                        new BilingualText(
                                        "The data directory \"%s\" is in use by another Bandeng%s.",
                                        "数据目录“%s”正被另一个板凳%s使用。")
                                .formatted(path, holder),
                        new BilingualText(
                                "Stop that program, or start this one with a folder of its own: --bandeng.data-dir=/another/folder",
                                "请先停止它，或另用一个数据目录：--bandeng.data-dir=/another/folder"),
                        null);
            }
            channel.truncate(0);
            channel.write(
                    ByteBuffer.wrap(
                            String.valueOf(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)),
                    0);
            HELD.add(path.toAbsolutePath().normalize());
            return new DataDirectory(path, channel);
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    static CannotStartException unusable(Path path, IOException e) {
        return new CannotStartException(
                new BilingualText("The data directory \"%s\" cannot be used: %s", "数据目录“%s”无法使用：%s。")
                        .formatted(path, e),
                new BilingualText(
                        "Make it a folder that this user may write, or choose another one: --bandeng.data-dir=/another/folder",
                        "请确认它是目录，且当前用户可以读写其中的所有文件；或换一个目录：--bandeng.data-dir=/another/folder"),
                e);
    }

    /** Returns whether a running instance has locked the directory. */
    static boolean isLocked(Path path) throws IOException {
        if (HELD.contains(path.toAbsolutePath().normalize())) {
            return true;
        }
        Path file = path.resolve("bandeng.lock");
        if (!Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return lock(channel) == null;
        }
    }

    private static @Nullable FileLock lock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(Long.MAX_VALUE - 1, 1, false);
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    private static BilingualText holder(FileChannel channel) throws IOException {
        ByteBuffer pid = ByteBuffer.allocate(20);
        channel.read(pid, 0);
        String text = new String(pid.array(), 0, pid.position(), StandardCharsets.US_ASCII);
        return text.isBlank() ? BilingualText.EMPTY : new BilingualText(" (process %s)", "（进程 %s）").formatted(text);
    }

    /** Returns an owner-only subdirectory, creating it if necessary. */
    Path folder(String name) throws IOException {
        return restrictToOwner(Files.createDirectories(path.resolve(name)));
    }

    /** Restricts a folder to its owner at every start. Anyone with write access could make the application run their code. */
    static Path restrictToOwner(Path folder) throws IOException {
        if (Files.getFileStore(folder).supportsFileAttributeView("posix")) {
            try {
                if (!Files.getPosixFilePermissions(folder).containsAll(OWNER_ONLY)) {
                    resetModes(folder);
                }
                Files.setPosixFilePermissions(folder, OWNER_ONLY);
            } catch (FileSystemException e) {
                throw new CannotStartException(
                        new BilingualText(
                                        "The folder \"%s\" belongs to somebody else, who could read and change what is in it.",
                                        "目录“%s”属于其他用户，对方可以读取和修改其中的数据。")
                                .formatted(folder),
                        new BilingualText(
                                        "Give it to the user that runs Bandeng: chown -R USER \"%s\"",
                                        "请把属主改为运行板凳的用户：chown -R 用户名 \"%s\"")
                                .formatted(folder),
                        e);
            }
        }
        return folder;
    }

    /** Repairs a copy that is read-only or whose folders cannot be entered. Follows no link inside it. */
    private static void resetModes(Path folder) throws IOException {
        Set<PosixFilePermission> before = Files.getPosixFilePermissions(folder);
        Files.setPosixFilePermissions(folder, OWNER_ONLY);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, each -> !Files.isSymbolicLink(each))) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry)) {
                    resetModes(entry);
                } else {
                    Files.setPosixFilePermissions(entry, PosixFilePermissions.fromString("rw-------"));
                }
            }
        } catch (IOException e) {
            // The next start must see that the repair is unfinished.
            Files.setPosixFilePermissions(folder, before);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        HELD.remove(path.toAbsolutePath().normalize());
        lock.close();
    }
}
