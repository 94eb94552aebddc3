package org.bandeng.dialog.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the relations between scripts that {@link BrokenScriptsTest} does not reach. */
class ScriptGraphTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            on: person;start: [人工];interrupts: true;steps: [say: 请稍等] | needs the step "hand over"
            on: progress;start: [进度];steps: [say: 在办] | no question has a way out
            on: help;interrupts: true;steps: [say: 请讲] | no question has a way out
            on: subscribe;steps: [say: 您好] | belongs to the script "welcome", too
            """)
    void reportsAnEventThatWouldNotReachItsScriptOrStaff(String body, String message) {
        Script welcome = TinyScripts.script("welcome", "on: subscribe\nsteps: [say: 欢迎]");
        Script own = TinyScripts.script("written", body.replace(';', '\n'));
        List<Problem> problems = new ArrayList<>();

        new ScriptGraph(TinyScripts.scripts(welcome, own), problems::add).check();

        assertThat(problems)
                .singleElement()
                .extracting(Problem::message)
                .asString()
                .contains(message);
    }
}
