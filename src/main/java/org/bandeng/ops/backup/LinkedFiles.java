package org.bandeng.ops.backup;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bandeng.data.BilingualText;

/** Finds files through symbolic links. A link that leads nowhere is an error, because its disk may only be unmounted. */
final class LinkedFiles {

    private LinkedFiles() {}

    /** Returns the files in a folder and below it, or the path itself if it is a file; empty if there is no such path. */
    static List<Path> under(Path root) throws IOException {
        requireReachable(root);
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return isForeign(root, folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    files.add(file);
                } else if (!isForeign(root, file)) {
                    requireReachable(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException problem) throws IOException {
                // The running server may have deleted the file since its folder was listed.
                if (problem instanceof NoSuchFileException || isForeign(root, file)) {
                    return FileVisitResult.CONTINUE;
                }
                throw problem instanceof FileSystemLoopException
                        ? new BackupFilesException(new BilingualText(
                                        "%s leads back to a folder above it. Remove that link.",
                                        "%s 指向自己的上级目录，请删除这个链接。")
                                .formatted(file))
                        : problem;
            }
        });
        return files;
    }

    /** Editors mark open files with hidden links to nothing, and only root may read the lost+found of a disk. */
    private static boolean isForeign(Path root, Path path) {
        String name = String.valueOf(path.getFileName());
        return !path.equals(root) && (name.startsWith(".") || name.equals("lost+found"));
    }

    /** Fails if the path, or a folder above it, is a link that leads nowhere. */
    static void requireReachable(Path path) throws IOException {
        for (Path each = path; each != null && !Files.exists(each); each = each.getParent()) {
            if (Files.isSymbolicLink(each)) {
                throw new BackupFilesException(new BilingualText(
                                "%s is a link to %s, which cannot be reached. Is its disk mounted? Nothing was changed.",
                                "%s 链接到 %s，但无法访问。请检查磁盘是否已挂载，数据没有改动。")
                        .formatted(each, Files.readSymbolicLink(each)));
            }
        }
    }

    /** Returns where to write a file so that a link to it stays a link. Creates its folder if necessary. */
    static Path destination(Path file) throws IOException {
        if (Files.exists(file)) {
            return file.toRealPath();
        }
        Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
        return file;
    }
}
