package org.bandeng.dialog.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice for script authors. {@link BrokenScriptsTest} has the faults that stop a script from being published. */
class DataFlowCheckerTest {

    private static final Script RECEIPT = TinyScripts.script("receipt", "steps: [say: '编号 {ticket.number}']");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {ask: who, text: 谁？, optional: true}, say: '{who}您好' | "who" may be empty
            {ask: ill, accept: yes-no, text: 病了？}, {when: ill, then: [{ask: who, text: 谁？}]}, say: '{who}保重' | "who" may be empty
            {ask: who, text: 谁？}, say: 好的 | "who" is never used
            {ask: who, text: 谁？}, {ticket: open, summary: 灯坏了} | "who" is never used
            {ask: place, accept: place, text: 在哪？}, say: 好的 | "place" is never used
            """)
    void warnsOfAnAnswerThatMayBeMissingOrThatNobodySees(String steps, String advice) {
        assertThat(findings(steps)).singleElement().asString().contains(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {ask: who, text: 谁？}, say: '{who}您好'
            {ask: who, text: 谁？, optional: true}, {ticket: open, summary: '灯坏了 {who}'}
            {ask: place, accept: place, text: 在哪？}, {ticket: open, summary: 灯坏了}
            {ask: ill, accept: yes-no, text: 病了？}, {when: ill, then: [{ask: who, text: 谁？}], otherwise: [end: ]}, say: '{who}保重'
            {ticket: open, summary: 灯坏了}, call: receipt
            """)
    void aSoundScriptGetsNoAdvice(String steps) {
        assertThat(findings(steps)).isEmpty();
    }

    @Test
    void aSubDialogCannotNameATicketBeforeItIsOpened() {
        assertThat(findings("call: receipt, {ticket: open, summary: 灯坏了}"))
                .singleElement()
                .asString()
                .contains("receipt", "ticket.number", "no ticket yet");
    }

    private static List<String> findings(String steps) {
        Script script = TinyScripts.script("lamp", "start: [报修]\nsteps: [" + steps + "]");
        List<Problem> found = new ArrayList<>();
        new DataFlowChecker(script, TinyScripts.scripts(script, RECEIPT)).check(found::add, found::add);
        return found.stream().map(Problem::message).toList();
    }
}
