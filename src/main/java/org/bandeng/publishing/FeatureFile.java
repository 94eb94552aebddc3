package org.bandeng.publishing;

import java.util.List;
import java.util.Set;
import org.bandeng.yaml.Problem;

/**
 * A feature's file in the dialog folder, such as {@code forums.yaml}. It is read, checked and published with the scripts.
 * Implementations are listed in {@code META-INF/services}, because scripts are also checked without a server.
 *
 * @param <T> the parsed content; see {@link DialogRelease#config(Class)}
 */
public interface FeatureFile<T> {

    String name();

    Class<T> type();

    /** Returns the value to use when the file is missing. */
    T defaultValue();

    /** Reads the text and adds its mistakes to {@code problems}. The categories are the names of the scripts that register something. */
    T read(String name, String text, Set<String> categories, List<Problem> problems);
}
