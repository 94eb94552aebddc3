package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.conversation.release.DialogUpdater;
import org.bandeng.data.Sql;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates the dialogs of an office that has modified some of the shipped scripts. */
class DialogUpdateIT {

    private final TestProgram program = TestEnvironment.program();
    private final Sql database = program.bean(Sql.class);

    @TempDir
    private Path folder;

    @BeforeEach
    void anEarlierVersionWasHere() throws IOException {
        shipped("lighting.yaml", "the old lamps");
        shipped("parking.yaml", "the old parking");
        shipped("former.yaml", "a script that is no more");
        shipped("noise.yaml", "the old noise");
        Files.delete(folder.resolve("noise.yaml"));
        Files.writeString(folder.resolve("parking.yaml"), "parking as the office wants it");
        Files.writeString(folder.resolve("laundry.yaml"), "a script of the office");
        run("delete from shipped_dialog where file = 'lighting.yaml' and revision = '%s' or file = 'pets.yaml'"
                .formatted(DialogFiles.revision(Files.readString(Path.of("dialogs", "lighting.yaml")))));
    }

    private void shipped(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
        run("insert into shipped_dialog values ('%s', '%s') on conflict do nothing"
                .formatted(file, DialogFiles.revision(text)));
    }

    private void run(String sql) {
        database.execute(sql).block();
    }

    @Test
    void anUpdateReplacesOnlyUnmodifiedScripts() throws IOException {
        new DialogUpdater(database).run(folder);

        assertThat(folder.resolve("lighting.yaml")).hasSameTextualContentAs(Path.of("dialogs", "lighting.yaml"));
        assertThat(folder.resolve("pets.yaml")).as("is new").hasSameTextualContentAs(Path.of("dialogs", "pets.yaml"));
        assertThat(folder.resolve("former.yaml")).doesNotExist();
        assertThat(folder.resolve("parking.yaml")).hasContent("parking as the office wants it");
        assertThat(folder.resolve("laundry.yaml")).hasContent("a script of the office");
        assertThat(folder.resolve("noise.yaml"))
                .as("the office does without it")
                .doesNotExist();

        Files.writeString(folder.resolve("lighting.yaml"), "the old lamps");
        new DialogUpdater(database).run(folder);
        assertThat(folder.resolve("lighting.yaml"))
                .as("who goes back to an old text has a reason")
                .hasContent("the old lamps");
    }
}
