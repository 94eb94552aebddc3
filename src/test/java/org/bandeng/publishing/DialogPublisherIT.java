package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Publishing ends with training, which must not hold up an event loop. */
@Tag(Tags.SLOW)
class DialogPublisherIT {

    private static final String FILE = "lighting.yaml";

    private final TestProgram program = TestEnvironment.program();
    private final DialogPublisher publisher = program.bean(DialogPublisher.class);
    private final PublishedDialogs dialogs = program.bean(PublishedDialogs.class);

    @Test
    void aChangeOnAPageIsPublishedOnAWorkerThread() {
        assertThat(endsOnAnEventLoop(publisher.publish(
                        FILE, text -> text + "# page\n", Staff.wangFang(program).id(), "")))
                .isFalse();
        assertThat(dialogs.release().texts().get(FILE)).endsWith("# page\n");
    }

    @Test
    void aChangeInTheFolderIsPublishedOnAWorkerThread() throws IOException {
        program.pauseJobs();
        Path file = dialogs.layout().path(FILE);
        Files.writeString(file, Files.readString(file) + "# folder\n");

        assertThat(endsOnAnEventLoop(publisher.watch())).isFalse();
        assertThat(dialogs.release().texts().get(FILE)).endsWith("# folder\n");
    }

    private static Boolean endsOnAnEventLoop(Mono<Void> work) {
        return work.then(Mono.fromSupplier(Schedulers::isInNonBlockingThread)).block();
    }
}
