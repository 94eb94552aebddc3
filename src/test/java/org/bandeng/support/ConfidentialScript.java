package org.bandeng.support;

import org.bandeng.publishing.DialogPublisher;

/** Adds {@code confidential: true} to the script for 噪音. Close it, because all tests share the scripts' folder. */
public final class ConfidentialScript implements AutoCloseable {

    private static final String FLAG = "confidential: true\n";

    private final TestProgram program;

    public ConfidentialScript(TestProgram program) {
        this.program = program;
        publish(FLAG);
    }

    @Override
    public void close() {
        publish("");
    }

    private void publish(String flag) {
        program.bean(DialogPublisher.class)
                .publish(
                        "noise.yaml",
                        script -> script.replace(FLAG, "") + flag,
                        Staff.wangFang(program).id(),
                        "")
                .block();
    }
}
