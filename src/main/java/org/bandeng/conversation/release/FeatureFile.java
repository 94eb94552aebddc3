package org.bandeng.conversation.release;

import java.util.List;
import java.util.Set;
import org.bandeng.yaml.Problem;

/**
 * A file in the folder of dialogs that belongs to one feature, such as {@code forums.yaml}. It is read, checked and published together
 * with the scripts. Implementations are named in {@code META-INF/services}, since scripts are also checked without a server.
 *
 * @param <T> what it says; see {@link DialogRelease#config(Class)}
 */
public interface FeatureFile<T> {

    String name();

    Class<T> type();

    /** What a folder without the file has. */
    T defaultValue();

    /** Reads the text and adds its mistakes to {@code problems}. The categories are the names of the scripts that register something. */
    T read(String name, String text, Set<String> categories, List<Problem> problems);
}
