package org.bandeng.dialog.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReachabilityTest {

    private static final Map<String, String> SHIPPED = DialogFileStore.texts(Path.of("dialogs"));

    /** The explorer tries no text that this condition matches. */
    private static final String GARAGE = "request.matches(\"(车库|地库)$\")";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{ when: '%s', then: [{ say: 车库 }] }, { say: 好 }]",
                "[{ when: '!%s', then: [{ say: 别处 }], otherwise: [{ say: 车库 }] }]",
                "[{ when: '!%s', then: [{ say: 别处 }, { end: }] }, { say: 车库 }]",
                "[{ set: where, to: '%s ? \"in\" : \"out\"' }, { when: 'where == \"in\"', then: [{ say: 车库 }] }, { say: 好 }]"
            })
    void whatDependsOnAFunctionMayRun(String steps) {
        assertThat(findings(steps.formatted(GARAGE))).isEmpty();
    }

    @Test
    void aConstantConditionAfterAFunctionIsReported() {
        String steps = "[{ when: '%s', then: [{ say: 车库 }] }, { when: hour < 0, then: [{ say: 早 }] }, { say: 好 }]"
                .formatted(GARAGE);

        assertThat(findings(steps)).singleElement().asString().contains("never holds: hour < 0");
    }

    @Test
    void aStepAfterTheEndIsReportedUnderAFunction() {
        String steps = "[{ when: '%s', then: [{ say: 车库 }, { end: }, { say: 再见 }] }, { say: 好 }]".formatted(GARAGE);

        assertThat(findings(steps)).singleElement().asString().contains("never reached");
    }

    @Test
    void eachVariableIsTriedWithItsOwnPattern() {
        String steps =
                "[{ when: 'request.matches(\"灯\") && community.name.matches(\"里\")', then: [{ end: }] }, { say: 好 }]";

        assertThat(findings(steps)).singleElement().asString().contains("gets no answer here", "灯");
    }

    private static List<String> findings(String steps) {
        Map<String, String> texts = new HashMap<>(SHIPPED);
        texts.put("trial.yaml", "dialog: trial\ntitle: 试试\npurpose: 试试\nowner: 测试\nstart: [试试看]\nsteps: " + steps);
        ScriptCheckReport report = ScriptChecker.check(
                DialogFiles.of("dialogs", texts).scripts(),
                script -> script.name().equals("trial"));
        return Stream.concat(report.problems().stream(), report.notes().stream())
                .filter(finding -> finding.file().endsWith("trial.yaml"))
                .map(Problem::message)
                .toList();
    }
}
