package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.learned.CommandModel;
import org.bandeng.interpreter.learned.CommandModelTrainer;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.studio.evaluation.TurnScores;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Guards the shipped model with turns that it was not trained on. */
@Tag(Tags.SLOW)
class LearnedInterpreterTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private static final List<LabelledTurn> TRAINED = LabelledTurn.shipped();

    @Test
    void theModelWasTrainedOnTheShippedTurns() {
        assertThat(CommandModel.shipped().trainedOn())
                .as("run bin/train and commit the model")
                .isEqualTo(CommandModelTrainer.digest(TRAINED));
        assertThat(CommandModel.english().trainedOn())
                .as("run bin/train and commit the English model")
                .isEqualTo(CommandModelTrainer.digest(LabelledTurn.english()));
    }

    @Test
    void heldOutTurnsAreUnderstoodWithoutHarm() throws IOException {
        List<LabelledTurn> heldOut = LabelledTurn.parseAll(
                "held-out.jsonl", Files.readString(Path.of("src/test/resources/turns/held-out.jsonl")));
        Map<String, Object> scores = TurnScores.of(heldOut, RELEASE, READER);

        assertThat(TRAINED)
                .noneMatch(turn -> turn.author().equals(heldOut.get(0).author()));
        assertThat((double) scores.get("exactMatches")).isGreaterThan(0.85);
        assertThat((double) scores.get("rightDecisions")).isGreaterThan(0.85);
        assertThat((List<?>) scores.get("harmfulCommands")).isEmpty();
        // Exact counts, so that a gain is kept too. Lower them when the bot improves, and never raise them.
        assertThat((List<?>) scores.get("lostReports")).isEmpty();
        assertThat((List<?>) scores.get("missedEmergencies")).hasSize(1);
    }

    /** The rules that the model replaced reached 223 of 252 on a half of this file. */
    @Test
    void aSecondReportIsToldFromWordsAboutTheFirst() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("src/test/resources/replies/second-messages.tsv"));
        long right = rows.stream()
                .skip(1)
                .map(row -> row.split("\t"))
                .filter(cells -> opensAnother(cells[0], cells[1])
                        == List.of("report", "question").contains(cells[2]))
                .count();

        assertThat((double) right / (rows.size() - 1)).isGreaterThan(223.0 / 252);
    }

    private static boolean opensAnother(String report, String text) {
        TurnSituation.Ticket ticket = new TurnSituation.Ticket(
                "t1", RELEASE.categoriesOf(report).get(0), report, report, "1m", null, null, false, 0, null);
        Situation situation = new TurnSituation(null, false, false, null, null, List.of(ticket), null)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
        Message message = Message.read(READER, text, "", RELEASE.scripts(), situation.dialog());
        return new CommandPolicy(
                        situation, message, LearnedInterpreter.shipped().read(situation, message))
                .decide().commands().stream()
                        .anyMatch(command -> command instanceof GeneralCommand.Ask
                                || (command instanceof GeneralCommand.AnswerQuestions asked
                                        && asked.questions().stream()
                                                .anyMatch(each -> each.topic() == AskedQuestion.Topic.GENERAL))
                                || (command instanceof DialogCommand.Start start
                                        && RELEASE.scripts()
                                                .named(start.script())
                                                .orElseThrow()
                                                .opensTicket()));
    }

    @ParameterizedTest
    @CsvSource({"'楼道灯坏了三天了，还有电梯老是抖', 2", "'灯坏了好几天，老人摔了一跤，物业说没电工', 1"})
    void onlyAnotherSubjectIsAnotherReport(String text, int reports) {
        Situation situation = TurnSituation.NONE.toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
        Message message = Message.read(READER, text, "", RELEASE.scripts(), situation.dialog());

        List<Interpretation> readings = LearnedInterpreter.shipped().read(situation, message);

        assertThat(new CommandPolicy(situation, message, readings).decide().commands())
                .singleElement()
                .isInstanceOfSatisfying(
                        DialogCommand.Start.class,
                        start ->
                                assertThat(start.request().analysis().further()).hasSize(reports - 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"message\":\"灯坏了\"}", "{\"message\":\"灯坏了\",\"commands\":[{\"do\":\"Fly\"}]}"})
    void aLineThatIsNoTurnIsNamed(String line) {
        org.assertj.core.api.Assertions.assertThatIllegalArgumentException()
                .isThrownBy(() -> LabelledTurn.parseAll("mine.jsonl", "\n" + line))
                .withMessageStartingWith("mine.jsonl:2 is no labelled turn");
    }
}
