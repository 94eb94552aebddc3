package org.bandeng.data;

/** Reads settings that may change while the application runs. Ask again for each use; that costs no query. */
@FunctionalInterface
public interface Settings {

    /**
     * Returns the value from the environment, or else the stored one; an empty string if there is neither.
     *
     * @param name as in {@code application.yaml}, such as {@code bandeng.public-url}
     */
    String get(String name);

    /** Returns whether no official account is set, so that the simulated one is in use. */
    default boolean isSandbox() {
        return get("bandeng.wechat.app-id").isEmpty();
    }
}
