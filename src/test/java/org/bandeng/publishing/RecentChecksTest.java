package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.bandeng.dialog.check.ScriptCheckReport;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.junit.jupiter.api.Test;

class RecentChecksTest {

    private static final Map<String, String> SHIPPED = DialogFileStore.texts(Path.of("dialogs"));
    private static final String ANSWERS = "[{ say: 好 }]";
    private static final String SILENT = "[{ end: }]";

    private final RecentChecks recent = new RecentChecks();

    @Test
    void theSameDraftIsExploredOnce() {
        ScriptCheckReport first = check(ANSWERS, "trial");

        assertThat(check(ANSWERS, "trial")).isSameAs(first);
    }

    @Test
    void aMistakeInTheNextDraftIsFound() {
        assertThat(check(ANSWERS, "trial").problems()).isEmpty();
        assertThat(check(SILENT, "trial").problems()).singleElement().asString().contains("gets no answer");
    }

    @Test
    void theCheckOfOneScriptDoesNotStandForAnother() {
        assertThat(check(SILENT, "greeting").problems()).isEmpty();
        assertThat(check(SILENT, "trial").problems()).hasSize(1);
    }

    private ScriptCheckReport check(String steps, String changed) {
        Map<String, String> texts = new HashMap<>(SHIPPED);
        texts.put("trial.yaml", "dialog: trial\ntitle: 试试\npurpose: 试试\nowner: 测试\nstart: [试试看]\nsteps: " + steps);
        return recent.of(DialogRelease.of("dialogs", texts), Set.of(changed));
    }
}
