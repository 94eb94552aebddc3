package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.data.Coded;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.Recognizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleTest {

    private static final String LAMP =
            "'tickets':[{'ref':'t1','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'2m'}]";

    @Test
    void theManualListsTheRulesInOrder() throws IOException {
        ResourceBundle english = ResourceBundle.getBundle("messages", Locale.ENGLISH);
        assertListed(
                "Rule | Phase",
                Rule.values(),
                rule -> "`%s` | %s".formatted(rule.phase().code(), english.getString("rule." + rule.code())));
    }

    @Test
    void theManualListsThePhasesInOrder() throws IOException {
        assertListed("Phase", Phase.values(), commentsIn("policy/Phase.java"));
    }

    @Test
    void thePhasesRunOneAfterTheOther() {
        assertThat(Stream.of(Rule.values()).map(Rule::phase)).isSorted().contains(Phase.values());
    }

    @Test
    void theManualListsTheSubjectsInOrder() throws IOException {
        assertListed("Subject", Subject.Kind.values(), commentsIn("Subject.java"));
    }

    @Test
    void theManualListsTheRecognizersInOrder() throws IOException {
        assertListed("Recognizer", Recognizer.values(), commentsIn("reading/Recognizer.java"));
    }

    private static <T> Function<T, String> commentsIn(String file) throws IOException {
        String source = Files.readString(Path.of("src/main/java/org/bandeng/interpreter", file));
        return constant -> Pattern.compile("/\\*\\* (.*) \\*/\\s+" + constant + "\\b")
                .matcher(source)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** With {@code -Dupdate.docs=true} it writes the table. */
    private static <T extends Coded> void assertListed(String heading, T[] rows, Function<T, String> purpose)
            throws IOException {
        String head = "| " + heading + " | Purpose |\n";
        String table = Stream.of(rows)
                .map(row -> "| `%s` | %s |\n".formatted(row.code(), purpose.apply(row)))
                .collect(Collectors.joining("", head + head.replaceAll("\\w+", "---"), "\n"));
        Path page = Path.of("docs/reference/rules.md");
        if (Boolean.getBoolean("update.docs")) {
            Files.writeString(page, Files.readString(page).replaceFirst(Pattern.quote(head) + "(\\|.*\n)*\n", table));
        }
        assertThat(Files.readString(page)).contains(table);
    }

    @ParameterizedTest
    @CsvSource({
        "Comment, 3号楼2单元着火了, ALARM",
        "Withdraw, 不用修了, CONFIRMATION",
        "Urge, 快点来 我电话13800138000, PHONE",
        "Urge, 催一下, "
    })
    void aDecisionNamesTheRulesThatChangedIt(String guess, String text, Rule rule) {
        ForcedReadings forced = ForcedReadings.of(LAMP, text);
        Interpretation reading = forced.readings().stream()
                .filter(each -> each.labels().get(0).name().equals(guess))
                .findFirst()
                .orElseThrow();

        assertThat(new CommandPolicy(forced.situation(), forced.message(), List.of(reading)).decideInOrder())
                .singleElement()
                .extracting(CommandPolicy.Result::rules)
                .isEqualTo(Stream.ofNullable(rule).toList());
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void anOutageNoticeNeverAnswersWordsThatBelongToAnAlarm(boolean alarm, int notices) {
        ForcedReadings forced = ForcedReadings.of(
                alarm
                        ? "'tickets':[{'ref':'t1','script':'emergency','words':'家里着火了','place':'3号楼2单元','told':'20m'}]"
                        : "",
                "电什么时候来");
        Interpretation asks = forced.readings().stream()
                .filter(each -> each.labels().get(0).name().equals("Ask:outage"))
                .findFirst()
                .orElseThrow();

        assertThat(new CommandPolicy(forced.situation(), forced.message(), List.of(asks))
                        .decideInOrder().stream()
                                .filter(result -> result.rules().contains(Rule.OUTAGE))
                                .limit(1))
                .hasSize(notices);
    }
}
