package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DialogReleaseTest {

    private final DialogRelease shipped = DialogRelease.read(Path.of("dialogs"));

    @Test
    void anEmergencyTypeUnknownToTheScriptsFallsBackToHelp() {
        Map<String, String> texts = new HashMap<>(shipped.texts());
        texts.computeIfPresent("first-aid.yaml", (file, text) -> text.replace("drowning", "water"));
        DialogRelease older = new DialogRelease(
                shipped.scripts(),
                shipped.notices(),
                shipped.calendar(),
                shipped.announcements(),
                shipped.faq(),
                shipped.featureFiles(),
                shipped.understanding(),
                texts);

        assertThat(shipped.supportedAlarm("drowning")).isEqualTo("drowning");
        assertThat(older.supportedAlarm("drowning")).isEqualTo("help");
        assertThat(older.supportedAlarm("fire")).isEqualTo("fire");
        assertThat(older.supportedAlarm("")).isEmpty();
    }
}
