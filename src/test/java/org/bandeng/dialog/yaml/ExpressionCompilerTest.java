package org.bandeng.dialog.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.yaml.ExpressionCompiler.InvalidExpressionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionCompilerTest {

    private static final Map<String, ValueType> SLOTS =
            Map.of("lamp", ValueType.TEXT, "days", ValueType.NUMBER, "dark", ValueType.FLAG);
    private static final Map<String, Object> VALUES =
            Map.of("lamp", "street", "days", 3L, "dark", true, "request", "水管漏了", "ticket.status", "closed");

    @ParameterizedTest
    @CsvSource({
        "lamp == \"street\" && dark, true",
        "days > 3 || !dark, false",
        "days in [3], true",
        "request.contains(\"漏\"), true",
        "ticket.status != \"closed\", false"
    })
    void evaluatesConditionsOverSlotsAndVariables(String source, boolean holds) throws InvalidExpressionException {
        assertThat(ExpressionCompiler.compile(source, SLOTS).holds(VALUES::get)).isEqualTo(holds);
    }

    @ParameterizedTest
    @CsvSource({"days + 1, NUMBER", "days > 1, FLAG", "dark ? \"急\" : lamp, TEXT"})
    void infersTheTypeOfTheResult(String source, ValueType type) throws InvalidExpressionException {
        assertThat(ExpressionCompiler.compile(source, SLOTS).type()).isEqualTo(type);
    }

    @Test
    void quotedWordsAndMethodsAreNoVariables() throws InvalidExpressionException {
        assertThat(ExpressionCompiler.compile("lamp == 'dark' || request.contains(\"days\")", SLOTS)
                        .names())
                .containsExactlyInAnyOrder("lamp", "request");
    }

    @ParameterizedTest
    @CsvSource({
        "dayz > 1, did you mean \"days\"",
        "days == \"3\", numbers with digits",
        "days = 3, two equals signs",
        "lamp == “street”, English keyboard",
        "days ≥ 3, English keyboard",
        "dark and days > 1, write &&",
        "dark 或者 days > 1, write &&",
        "1.5, a whole number",
        "days >, no expression"
    })
    void explainsHowToFixAMistake(String source, String advice) {
        assertThatThrownBy(() -> ExpressionCompiler.compile(source, SLOTS))
                .isInstanceOf(InvalidExpressionException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void pointsAtTheUnknownName() {
        assertThatThrownBy(() -> ExpressionCompiler.compile("dark && dayz > 1", SLOTS))
                .isInstanceOfSatisfying(
                        InvalidExpressionException.class,
                        mistake -> assertThat(mistake.offset()).isEqualTo(8));
    }

    @Test
    void refusesAnOverlongExpression() {
        assertThatThrownBy(() -> ExpressionCompiler.compile("dark || ".repeat(63) + "dark", SLOTS))
                .hasMessageContaining("longer than 500");
    }
}
