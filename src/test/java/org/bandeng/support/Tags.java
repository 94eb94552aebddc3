package org.bandeng.support;

/** The JUnit tags. {@code mvn verify} runs the tests without a tag and those of the {@link #MAIN_PATH}; {@code bin/verify} runs all. */
public final class Tags {

    /** Needs Chromium. */
    public static final String BROWSER = "browser";

    /** Needs nginx and OpenSSL. */
    public static final String PROXY = "proxy";

    /** Needs the packaged jar. */
    public static final String JAR = "jar";

    /** Makes a store or a service fail, or overloads the program. */
    public static final String FAULTS = "faults";

    /** Opens what an earlier release has stored, or uses what it has offered. */
    public static final String UPDATES = "updates";

    /** Tries many generated inputs. */
    public static final String FUZZING = "fuzzing";

    /** Plays whole months. */
    public static final String SIMULATION = "simulation";

    /** Takes seconds for another reason, usually because it goes through the many cases of a feature. */
    public static final String SLOW = "slow";

    /** Marks the one path through a feature that {@code mvn verify} runs although its class has a tag. */
    public static final String MAIN_PATH = "main-path";

    private Tags() {}
}
