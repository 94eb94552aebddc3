package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only safety, consent, privacy and facts change what a language model has chosen. */
class ChosenCommandsTest {

    /** Their place in the order is outside the phase for repairs, so they leave a language model's choice alone by themselves. */
    private static final Set<Rule> OTHER_REPAIRS = EnumSet.of(Rule.MAYBE_REPORT, Rule.OPENING_WORDS, Rule.PROTEST);

    private static final String LAMP = "{'ref':'t1','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'2m'}";

    private static final Map<String, String> SITUATIONS = Map.of(
            "none", "",
            "lamp", "'tickets':[" + LAMP + "]",
            "two", "'tickets':[" + LAMP + "," + LAMP.replace("t1", "t2") + "]");

    @Test
    void noRepairChangesAChoice() throws IOException {
        Path file = Path.of("src/test/resources/turns/held-out.jsonl");
        Set<Rule> onGuesses = EnumSet.noneOf(Rule.class);
        Set<Rule> onChoices = EnumSet.noneOf(Rule.class);
        for (LabelledTurn labelled : LabelledTurn.parseAll(file.toString(), Files.readString(file))) {
            ForcedReadings turn = ForcedReadings.of(labelled.situation(), labelled.message());
            // The unlikely readings are those that a rule would repair.
            Labeller.shipped().labels(turn.situation(), turn.message(), 0.01).stream()
                    .flatMap(reading ->
                            new CommandBuilder(turn.situation(), turn.message()).build(reading.labels(), 1).stream())
                    .forEach(reading -> {
                        rules(turn, reading).forEach(onGuesses::add);
                        rules(turn, reading.withChosen(true)).forEach(onChoices::add);
                    });
        }

        assertThat(onGuesses).anyMatch(rule -> rule.phase() == Phase.REPAIR).containsAnyElementsOf(OTHER_REPAIRS);
        assertThat(onChoices)
                .noneMatch(rule -> rule.phase() == Phase.REPAIR)
                .doesNotContainAnyElementsOf(OTHER_REPAIRS);
    }

    @ParameterizedTest
    @CsvSource({
        "lamp, Urge, 明天太晚了 等不了, PROTEST",
        "lamp, Complain, 楼道灯坏了, REPEATED_REPORT",
        "lamp, Urge, 快点来 要钱吗, QUESTIONS",
        "two, Urge, 这两个是一回事 快点来, MERGE",
        "none, Unclear:salutation, 尊敬的物业领导, OPENING_WORDS"
    })
    void aRuleChangesTheGuessButNotTheChoice(String situation, String command, String text, Rule rule) {
        ForcedReadings turn = ForcedReadings.of(SITUATIONS.getOrDefault(situation, ""), text);

        assertThat(rules(turn, reading(turn, command))).contains(rule);
        assertThat(rules(turn, reading(turn, command).withChosen(true))).doesNotContain(rule);
    }

    @ParameterizedTest
    @CsvSource({
        "lamp, Comment, 3号楼2单元着火了, ALARM",
        "lamp, Withdraw, 不用修了, CONFIRMATION",
        "lamp, Comment, 你们师傅上门跟我要红包, PRIVATE_ADDITION",
        "lamp, Urge, 快点来 我电话13800138000, PHONE",
        "lamp, Comment, 说错了 是5号楼1单元, TICKET_PLACE",
        "lamp, Comment, 从一楼到顶楼全都不亮了, TODAY",
        "lamp, Start, 楼道灯坏了, REPEATED_REPORT",
        "lamp, Urge, 快点来 物业电话多少, QUESTIONS",
        "two, SameProblem, 这两个是一回事, MERGE"
    })
    void aChoiceStillGivesWay(String situation, String command, String text, Rule rule) {
        ForcedReadings turn = ForcedReadings.of(SITUATIONS.getOrDefault(situation, ""), text);

        assertThat(rules(turn, reading(turn, command).withChosen(true))).contains(rule);
    }

    @Test
    void theFaqDoesNotAnswerAChosenComplaint() {
        ForcedReadings turn = ForcedReadings.of("", "居住证怎么办");
        List<Label> labels = reading(turn, "Complain").labels();
        CommandBuilder ofModel = new CommandBuilder(turn.situation(), turn.message(), Map.of());

        assertThat(reading(turn, "Complain").commands()).hasOnlyElementsOfType(GeneralCommand.Ask.class);
        assertThat(ofModel.build(labels, 1).orElseThrow().commands())
                .hasOnlyElementsOfType(GeneralCommand.Complain.class);
    }

    private static Interpretation reading(ForcedReadings turn, String command) {
        return turn.readings().stream()
                .filter(each -> each.labels().getFirst().name().equals(command))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Rule> rules(ForcedReadings turn, Interpretation reading) {
        return new CommandPolicy(turn.situation(), turn.message(), List.of(reading))
                .decideInOrder().stream().flatMap(result -> result.rules().stream());
    }
}
