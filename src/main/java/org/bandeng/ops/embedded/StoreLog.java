package org.bandeng.ops.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bandeng.data.BilingualText;

/** The part of a store's log that one attempt has written. */
record StoreLog(Path file, long offset) {

    static StoreLog fromNow(Path file) {
        return new StoreLog(file, file.toFile().length());
    }

    /** Quotes the last lines, in which a store says why it gave up. */
    BilingualText quoteLast(int count) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.min(offset, Files.size(file)));
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
            return lines.isEmpty()
                    ? new BilingualText("It logged nothing; the disk may be full.", "它没有写下日志，可能是磁盘已满。")
                    : new BilingualText("Its log says: \"%s\".", "它的日志写道：“%s”。")
                            .formatted(String.join(
                                    " | ", lines.subList(Math.max(0, lines.size() - count), lines.size())));
        }
    }
}
