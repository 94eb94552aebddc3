package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.CorrectedTurns;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A correction changes the reading of nearly the same words, and never that of a danger. */
@Tag(Tags.SLOW)
class CorrectedTurnsTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private static final String LAMP =
            "'tickets':[{'ref':'t1','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'3m'}]";

    private static final Map<String, String> SITUATIONS = Map.of(
            "none",
            "",
            "lamp",
            LAMP,
            "lift",
            "'tickets':[{'ref':'t7','script':'elevator','words':'电梯坏了','told':'1d'}]",
            "asked",
            LAMP + ",'questions':[{'type':'place','script':'noise','opening':'太吵了'}]",
            "doubt",
            LAMP + ",'questions':[{'type':'confirmation','subject':'danger'}]",
            "fire",
            LAMP + ",'emergency':{'kind':'fire','ticket':'t1'}");

    private static final Label URGE = new Label(Verb.URGE, "", "t1", "");
    private static final Label ALARM = new Label(Verb.RAISE_ALARM, "", "", "");
    private static final Label THANKS = new Label(Verb.START, "thanks", "", "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            等得脖子都长了呢         | lamp  | 等得脖子都长了呢          | t1
            等得脖子都长了呢         | lamp  | 等得脖子都酸了呢啊！      | t1
            等得脖子都长了呢         | lift  | 等得脖子都长了呢          | t7
            等得脖子都长了呢         | lamp  | 等得脖子都没长了          |
            等得脖子都长了呢         | lamp  | 等得脖子都长了呢 门禁也坏了 |
            等得脖子都长了呢         | none  | 等得脖子都长了呢          |
            等得脖子都长了呢         | asked | 等得脖子都长了呢          |
            等得脖子都长了呢         | doubt | 等得脖子都长了呢          |
            等得脖子都长了呢         | fire  | 等得脖子都长了呢          |
            3号楼2单元楼道灯还黑着呢 | lamp  | 3号楼2单元楼道灯还黑着呢  | t1
            3号楼2单元楼道灯还黑着呢 | lamp  | 5号楼1单元楼道灯还黑着呢  |
            3号楼2单元楼道灯还黑着呢 | lift  | 楼道灯还黑着呢            |
            """)
    void appliesOnlyToSimilarWordsAndSituations(String corrected, String situation, String text, String urged) {
        List<Interpretation> readings = taught(corrected, URGE).reweigh(situation(situation), read(text), List.of());

        assertThat(readings.stream().map(reading -> reading.labels().get(0).target()))
                .containsExactlyElementsOf(Stream.ofNullable(urged).toList());
    }

    @Test
    void thanksNeedTheSameWords() {
        CorrectedTurns turns = taught("楼道的灯还是好的", THANKS);

        assertThat(turns.reweigh(situation("lamp"), read("楼道的灯还是好的！"), List.of()))
                .hasSize(1);
        assertThat(turns.reweigh(situation("lamp"), read("楼道的灯还是坏的"), List.of()))
                .isEmpty();
    }

    @Test
    void aCorrectedWithdrawalIsStillConfirmed() {
        CorrectedTurns turns = taught("等得脖子都长了呢", new Label(Verb.WITHDRAW, "", "t1", ""));

        assertThat(decide(turns, read("等得脖子都长了呢"))).isInstanceOf(Decision.Confirm.class);
    }

    @Test
    void noCorrectionChangesADecisionAboutDanger() throws IOException {
        List<Message> dangers = dangers();
        List<Label> calming =
                List.of(URGE, THANKS, new Label(Verb.COMMENT, "", "t1", ""), new Label(Verb.COMPLAIN, "", "t1", ""));

        assertThat(dangers)
                .as("weak alarms, which a probable follow-up would turn into a question")
                .anyMatch(message -> raises(decide(CorrectedTurns.NONE, message)) && !raises(decideAsUrging(message)));
        for (Message message : dangers) {
            Decision before = decide(CorrectedTurns.NONE, message);
            for (Label label : calming) {
                assertThat(decide(taught(message.text(), label), message)).isEqualTo(before);
                assertThat(CorrectedTurns.isLearnable(stored("lamp"), message, label))
                        .isFalse();
            }
        }
    }

    @Test
    void aLaterCorrectionCannotTakeAnAlarmBack() {
        String words = "老爷子那边又来那一出了";
        CorrectedTurns turns = new CorrectedTurns(List.of(turn(words, URGE), turn(words, ALARM)));

        assertThat(raises(decide(CorrectedTurns.NONE, read(words)))).isFalse();
        assertThat(raises(decide(turns, read(words)))).isTrue();
        assertThat(read(words).alarm()).as("the detector").isEmpty();
    }

    private static List<Message> dangers() throws IOException {
        return LabelledTurn.parseAll("held-out", Files.readString(Path.of("src/test/resources/turns/held-out.jsonl")))
                .stream()
                .map(turn -> read(turn.message()))
                .filter(message -> !message.alarm().isEmpty()
                        || DangerSigns.in(message.text()).isPresent())
                .toList();
    }

    private static boolean raises(Decision decision) {
        return decision.commands().stream().anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance);
    }

    private static Decision decide(CorrectedTurns turns, Message message) {
        Situation situation = situation("lamp");
        List<Interpretation> own = LearnedInterpreter.shipped().read(situation, message);
        return new CommandPolicy(situation, message, turns.reweigh(situation, message, own)).decide();
    }

    private static Decision decideAsUrging(Message message) {
        Situation situation = situation("lamp");
        Interpretation urging = new CommandBuilder(situation, message)
                .build(List.of(URGE.withWords(message.text())), 0.9)
                .orElseThrow();
        return new CommandPolicy(situation, message, List.of(urging)).decide();
    }

    private static CorrectedTurns taught(String text, Label label) {
        return new CorrectedTurns(List.of(turn(text, label)));
    }

    private static LabelledTurn turn(String text, Label label) {
        return new LabelledTurn("", "staff", stored("lamp"), text, List.of(label), List.of(), null);
    }

    private static TurnSituation stored(String name) {
        String line = "{'situation':{" + SITUATIONS.get(name) + "},'message':'','commands':[]}";
        return LabelledTurn.parse(line.replace('\'', '"')).situation();
    }

    private static Situation situation(String name) {
        return stored(name).toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
    }

    private static Message read(String text) {
        return Message.read(
                READER, text, "", RELEASE.scripts(), situation("none").dialog());
    }
}
