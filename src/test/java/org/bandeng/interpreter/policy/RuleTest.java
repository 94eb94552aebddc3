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
                "Rule | Phase | Reason",
                Rule.values(),
                rule -> "`%s` | %s | %s"
                        .formatted(rule.phase().code(), reasonFor(rule), english.getString("rule." + rule.code())));
    }

    /** Says why a rule stays. {@link RuleReport} justifies it if more turns get worse than better without it. */
    private static String reasonFor(Rule rule) {
        return switch (rule) {
            case ALARM, STATED_RATING, RATING_TAKEN_BACK, CONFIRMATION, ANGER, ACCUSATION, PHONE, MOVE_AWAY -> "report";
            case DANGER_QUESTION, ESTATE, UNKNOWN_WORDS, ALARM_GUARD -> "safety";
            case PLAIN_ANSWER, CLERKS_ANSWER, REOPENING, DECLINED_SURVEY -> "consent";
            case AWAITED_TEXT,
                    COMPANY_COMPLAINT,
                    PRIVATE_MATTER,
                    ERASURE,
                    PRIVATE_ADDITION,
                    PRIVATE_FOLLOW_UP,
                    ACCUSATION_APART -> "privacy";
            case NAMED_TICKET,
                    OUTAGE_OFFER,
                    MAYBE_REPORT,
                    THRESHOLD,
                    WHICH_TICKET,
                    MERGE,
                    OTHER_PROBLEM,
                    REPORT_PARTS,
                    MAYBE_TODAY,
                    POLITE_WORDS,
                    AFTER_ANSWER,
                    ONLY_ASKED,
                    SHARPENED_ENQUIRY,
                    REPEATED_REPORT,
                    ALL_TICKETS,
                    UNKNOWN_JOB,
                    COLLEAGUE_WORDS,
                    QUESTIONS,
                    UNKNOWN_TICKET,
                    SUBJECT,
                    ANSWER_TO_ASSIGNEE,
                    OPENING_WORDS,
                    DRAFT_PLACE,
                    TICKET_PLACE,
                    REPORT_PLACE,
                    PROTEST,
                    TODAY,
                    PARKING,
                    STORY,
                    REGISTER_FIRST,
                    OUTAGE,
                    OWN_PART,
                    UNSURE_WORDS,
                    COMMENT_KIND,
                    REMARK -> "released";
        };
    }

    /** Lower the number when a rule goes, and never raise it. */
    @Test
    void aNewRuleReplacesAnOldOne() {
        assertThat(Rule.values()).hasSize(58);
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
