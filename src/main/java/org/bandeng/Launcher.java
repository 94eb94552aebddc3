package org.bandeng;

/**
 * Starts {@link BandengApplication}, or reports the required Java version if this one is too old. It is compiled for Java 8,
 * because an old JVM would otherwise print a stack trace about class file versions.
 */
public final class Launcher {

    private static final int NEEDED = 17;

    private Launcher() {}

    public static void main(String[] args) throws Exception {
        String version = System.getProperty("java.specification.version");
        // Up to Java 8, the version has the form 1.8.
        if (Integer.parseInt(version.replaceFirst("^1\\.", "")) < NEEDED) {
            System.err.println("Bandeng cannot start. It needs Java " + NEEDED + " or newer, and this is Java "
                    + version + ". Install a newer one, or set JAVA_HOME and PATH to it.");
            System.exit(78);
        }
        Class.forName("org.bandeng.BandengApplication")
                .getMethod("main", String[].class)
                .invoke(null, (Object) args);
    }
}
