package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.support.Curl;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A clerk gives up and sends a document again and again, while a slow one is being read. */
@Isolated("It holds the lock that all pictures and documents need")
@Tag(Tags.SLOW)
class AbandonedDocumentsIT {

    private final Curl clerk = new Curl(TestEnvironment.program().address());

    @Test
    void onlyOneStaysInMemory(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("notice.txt"), "周一上午办理。");
        clerk.visit("/login", "-d", "username=admin&password=%s&_csrf=%s".formatted(Staff.PASSWORD, csrf("/login")));
        String token = "X-CSRF-TOKEN: " + csrf("/inbox/documents");
        Runnable giveUp = () -> {
            List<String> upload = List.of("-m", "1", "-H", token, "-F", "file=@" + file);
            List<String> paste = List.of("-m", "1", "-H", token, "-d", "title=notice&content=Monday");
            assertThat(clerk.atOnce("/inbox/documents/file", List.of(upload, paste), () -> {}))
                    .extracting(Curl.Answer::status)
                    .containsOnly(0);
        };

        synchronized (MemoryBudget.DECODING) {
            giveUp.run();
            await().until(() -> waitingReaders() > 0);
            giveUp.run();

            assertThat(waitingReaders()).isOne();
        }
        await().until(() -> waitingReaders() == 0);
    }

    /** Each of these threads keeps its document. */
    private static long waitingReaders() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .map(ThreadInfo::getLockInfo)
                .filter(Objects::nonNull)
                .filter(lock -> lock.getIdentityHashCode() == System.identityHashCode(MemoryBudget.DECODING))
                .count();
    }

    private String csrf(String page) {
        return Jsoup.parse(clerk.visit(page).body()).select("[name=_csrf]").val();
    }
}
