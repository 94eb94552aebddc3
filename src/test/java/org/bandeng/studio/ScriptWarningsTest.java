package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.publishing.FixedDialogs;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptWarningsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "about: [快递柜]|about: [快递柜]|keep it in one of them",
                "about: [快递柜]|examples: [快递柜坏了, 快递柜打不开]|2 examples of \"parcel\"; such messages come to this script",
                "about: [柜]|examples: [快递柜坏了]|three or more characters"
            })
    void warnsOfWordsThatAnotherScriptUses(String own, String other, String advice) {
        assertThat(warnings("locker", own, other)).singleElement().asString().contains(advice);
    }

    @Test
    void aWordOfItsOwnNeedsNoWarning() {
        assertThat(warnings("locker", "about: [快递柜]\nexamples: [快递柜坏了]", "examples: [包裹丢了]"))
                .isEmpty();
    }

    @Test
    void shippedScriptsMayShareWords() {
        assertThat(warnings("lighting", "about: [灯]", "about: [灯]")).isEmpty();
    }

    private static List<Problem> warnings(String name, String head, String otherHead) {
        Script own = TinyScripts.script(name, head + "\nsteps: [say: 好的]");
        Script other = TinyScripts.script("parcel", otherHead + "\nsteps: [say: 好的]");
        return ScriptWarnings.of(own, new FixedDialogs(Map.of(), own, other).release());
    }
}
