package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.yaml.DialogFolder;

/** An official account at a fake WeChat, with its scripts and the two instances that start when a test first needs them. */
final class TestAccount {

    final FakeWeChat weChat = new FakeWeChat();
    final Path dialogs = copyDialogs();

    private TestProgram first;
    private ProgramSnapshot firstAtStart;
    private TestProgram second;
    private MemorySnapshot secondAtStart;
    private boolean used;

    TestProgram first() {
        if (first == null) {
            first = TestProgram.start(
                    PreparedData.directory(),
                    TestEnvironment.arguments(
                            "--bandeng.wechat.compatible=true",
                            // For the services that a test connects later. Their first call is slow on a busy machine.
                            "--bandeng.llm.timeout=1m",
                            "--bandeng.speech.timeout=1m",
                            "--bandeng.open311.api-keys=" + TestEnvironment.OPEN311_KEY));
            firstAtStart = ProgramSnapshot.of(first);
        }
        used = true;
        first.resumeJobs();
        return first;
    }

    TestProgram second() {
        Path data = Path.of(first().property("bandeng.data-dir"));
        if (second == null) {
            List<String> all = new ArrayList<>(List.of(first.storesAsArguments()));
            // It outlives its test. If it polled, it would send some later test's message with outdated settings.
            all.add("--bandeng.job-interval=1h");
            all.add("--bandeng.wechat.compatible=true");
            all.add("--bandeng.admin.require-second-factor=true");
            second = TestProgram.start(data, TestEnvironment.arguments(all.toArray(String[]::new)));
            Standstill.during(second, () -> secondAtStart = new MemorySnapshot(second));
        }
        return second;
    }

    void reset() {
        if (used && second == null) {
            firstAtStart.restore();
        } else if (used) {
            Standstill.during(second, () -> {
                firstAtStart.restore();
                secondAtStart.restore();
                ProgramSnapshot.reloadDirectory(second);
            });
        }
        used = false;
        weChat.works();
    }

    /** Copies the shipped scripts and inserts the template IDs of the test account. */
    private static Path copyDialogs() {
        Path folder = TestEnvironment.temporary();
        try {
            for (Path file : DialogFolder.files(Path.of("dialogs"))) {
                String text = Files.readString(file);
                Files.writeString(
                        folder.resolve(file.getFileName()),
                        // Disables topic suggestions, because many tests send similar reports.
                        text.replace("template: sandbox-", "template: TEMPLATE_")
                                .replace("tickets: 3,", "tickets: 0,"));
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
