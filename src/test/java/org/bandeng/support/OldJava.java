package org.bandeng.support;

import org.bandeng.Launcher;

/** Starts the application with a faked older Java version. */
final class OldJava {

    private OldJava() {}

    public static void main(String... arguments) throws Exception {
        System.setProperty("java.specification.version", arguments[0]);
        Launcher.main(new String[0]);
    }
}
