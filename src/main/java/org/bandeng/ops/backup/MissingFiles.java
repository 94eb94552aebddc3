package org.bandeng.ops.backup;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.crypto.MasterKeyCheck;
import org.bandeng.data.BilingualText;
import org.bandeng.media.MediaFiles;

/**
 * The files that the database needs and that are not there. Only this tells the empty folder of an unmounted disk from an office
 * without pictures.
 *
 * @param names relative to the data directory
 */
record MissingFiles(List<String> names) {

    private static final int EXAMPLES = 3;

    /** Returns the files that the database needs, except those that are present. */
    static MissingFiles find(Connection connection, Predicate<String> present) throws SQLException {
        Stream<String> key = MasterKeyCheck.isNeeded(connection) ? Stream.of(Backup.MASTER_KEY) : Stream.empty();
        return new MissingFiles(Stream.concat(key, MediaFiles.of(connection).stream())
                .filter(present.negate())
                .toList());
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns their number and the first names, for the operator. */
    BilingualText summary() {
        return new BilingualText("%d %s that the database needs (%s%s)", "数据库需要的 %1$d 个文件（%3$s%4$s）")
                .formatted(
                        names.size(),
                        names.size() == 1 ? "file" : "files",
                        String.join(", ", names.subList(0, Math.min(EXAMPLES, names.size()))),
                        names.size() > EXAMPLES ? ", …" : "");
    }
}
