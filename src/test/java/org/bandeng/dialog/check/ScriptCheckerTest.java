package org.bandeng.dialog.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.yaml.DialogFiles;
import org.junit.jupiter.api.Test;

class ScriptCheckerTest {

    @Test
    void aCancelledCheckGivesNoPartialReport() {
        Scripts scripts = DialogFiles.read(Path.of("dialogs")).scripts();
        AtomicBoolean afterTheFirstScript = new AtomicBoolean();

        assertThatThrownBy(() -> ScriptChecker.checkChanged(
                        scripts, Set.of("abuse", "thanks"), () -> afterTheFirstScript.getAndSet(true)))
                .isInstanceOf(CancellationException.class);
    }
}
