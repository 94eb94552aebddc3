package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptsTest {

    private static final Script FIRST = lamp("好的");

    private static final Script SECOND = lamp("收到");

    private static final DialogFrame OPEN_DIALOG = DialogFrame.begin(FIRST, false, Input.Words.of("报修"), Map.of());

    private final Scripts edited = TinyScripts.scripts(SECOND).withOlderOf(TinyScripts.scripts(FIRST));

    @Test
    void anOpenDialogKeepsItsRevisionAcrossReleases() {
        Scripts editedAgain = TinyScripts.scripts(lamp("马上来")).withOlderOf(edited);
        assertThat(editedAgain.of(OPEN_DIALOG)).contains(FIRST);
        assertThat(editedAgain.has(OPEN_DIALOG)).isTrue();
    }

    @Test
    void aLostRevisionFallsBackToTheCurrent() {
        Scripts scripts = TinyScripts.scripts(SECOND);
        assertThat(scripts.of(OPEN_DIALOG)).contains(SECOND);
        assertThat(scripts.has(OPEN_DIALOG)).isFalse();
    }

    @Test
    void aDeletedScriptServesOnlyOpenDialogs() {
        Scripts deleted = TinyScripts.scripts().withOlderOf(edited);
        assertThat(deleted.startedBy("报修")).isEmpty();
        assertThat(deleted.of(OPEN_DIALOG)).contains(FIRST);
        assertThat(deleted.target("lamp")).contains(SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"报修", "报 修", "报修。", "报修啊"})
    void aStartPhraseStartsTheLatestRevision(String words) {
        assertThat(edited.startedBy(words)).contains(SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"不用报修", "报修电话是多少"})
    void aStartPhraseInsideASentenceStartsNothing(String words) {
        assertThat(edited.startedBy(words)).isEmpty();
    }

    private static Script lamp(String reply) {
        return TinyScripts.script("lamp", "start: [报修]\nsteps: [say: " + reply + "]");
    }
}
