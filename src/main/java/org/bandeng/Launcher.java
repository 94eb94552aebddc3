package org.bandeng;

import java.io.PrintStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;

/**
 * Starts {@link BandengApplication}, or reports the required Java version if this one is too old. It is compiled for Java 8,
 * because an old JVM would otherwise print a stack trace about class file versions.
 */
public final class Launcher {

    private static final int NEEDED = 25;

    private Launcher() {}

    public static void main(String[] args) throws Exception {
        makeChineseLegible();
        String version = System.getProperty("java.specification.version");
        // Up to Java 8, the version has the form 1.8.
        if (Integer.parseInt(version.replaceFirst("^1\\.", "")) < NEEDED) {
            System.err.println("Bandeng cannot start. It needs Java " + NEEDED + " or newer, and this is Java "
                    + version + ". Install a newer one, or set JAVA_HOME and PATH to it.");
            System.err.println(
                    "板凳无法启动。需要 Java " + NEEDED + " 或更高版本，当前是 Java " + version + "。请安装新版本，或把 JAVA_HOME 和 PATH 指向它。");
            System.exit(78);
        }
        Class.forName("org.bandeng.BandengApplication")
                .getMethod("main", String[].class)
                .invoke(null, (Object) args);
    }

    /** Under LANG=C, as in systemd and many containers, Java would print question marks. A console in GBK stays as it is. */
    private static void makeChineseLegible() throws UnsupportedEncodingException {
        // Before Java 19, only a terminal has an encoding of its own, under the older name.
        String encoding = System.getProperty(
                "stdout.encoding",
                System.getProperty(
                        "sun.stdout.encoding", Charset.defaultCharset().name()));
        if (!Charset.isSupported(encoding)
                || !Charset.forName(encoding).newEncoder().canEncode('启')) {
            System.setProperty("stdout.encoding", "UTF-8");
            System.setOut(new PrintStream(System.out, true, "UTF-8"));
            System.setErr(new PrintStream(System.err, true, "UTF-8"));
        }
    }
}
