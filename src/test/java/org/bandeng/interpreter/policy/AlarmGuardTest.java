package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.YesNo;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.ExactConfirmation;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reading is forced to each command in turn, with full certainty, so the rules hold whatever a model guesses. */
class AlarmGuardTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));
    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private static final String GUESSES =
            "NO_DANGER ALL_CLEAR UPDATE_EMERGENCY UPDATE_EMERGENCY:hurry WITHDRAW FIXED NOT_FIXED"
                    + " CANCEL RAISE_PRIORITY RECATEGORIZE URGE COMMENT COMPLAIN SHOW_STATUS ASK_ABOUT:when START START:today"
                    + " START:thanks START:chat UNCLEAR ASK FEATURE:activity-list";

    @ParameterizedTest
    @ValueSource(strings = {"没有人在乎我", "不用来 没人管我的", "你们别管我", "滚", "谢谢你", "我老公不要我了"})
    void despairGetsSupportWhateverIsGuessed(String words) {
        assertThat(decisions(emergency("suicide", "我不想活了"), words))
                .hasSizeGreaterThan(15)
                .allSatisfy(decision -> assertThat(decision)
                        .isInstanceOf(Decision.Execute.class)
                        .extracting(Decision::commands)
                        .satisfies(commands -> assertThat(commands)
                                .singleElement()
                                .isInstanceOf(EmergencyCommand.UpdateEmergency.class)));
    }

    @ParameterizedTest
    @CsvSource({"crime, 我老公在打我 不让我出门, 没事了 我们闹着玩的", "gas, 家里有煤气味, 别来了 我不想活了"})
    void onlyStaffLowerThreatsAndSelfHarm(String kind, String first, String words) {
        assertThat(decisions(emergency(kind, first), words)).isNotEmpty().allSatisfy(decision -> {
            if (kind.equals("crime") && decision instanceof Decision.Confirm confirm) {
                assertThat(confirm.question().kind()).isEqualTo(Confirmation.Kind.STILL_DANGER);
            } else {
                assertThat(decision).isInstanceOf(Decision.Execute.class);
            }
            assertThat(decision.commands())
                    .noneMatch(command -> lowers(command) || command instanceof EmergencyCommand.AllClear);
        });
    }

    @Test
    void noGuessLowersAFire() {
        assertThat(decisions(emergency("fire", "着火了"), "搞错了 不用来了"))
                .isNotEmpty()
                .flatExtracting(Decision::commands)
                .noneMatch(AlarmGuardTest::lowers);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "怎么还没人来，催一下, false", "快打119, false", "119打了没人接, false", "119打了, true"})
    void onlyTheWordsStateACall(String words, boolean called) {
        Situation situation = emergency("water", "水管爆了");
        Message message = Message.read(READER, words, "", RELEASE.scripts(), situation.dialog());
        Label guess = new Label(Verb.UPDATE_EMERGENCY, "called", "", words);

        assertThat(new CommandBuilder(situation, message)
                        .build(List.of(guess), 1)
                        .orElseThrow()
                        .commands())
                .singleElement()
                .isInstanceOfSatisfying(
                        EmergencyCommand.UpdateEmergency.class,
                        update -> assertThat(update.called()).isEqualTo(called));
    }

    @Test
    void aGuessDropsNoAlarmThatAwaitsItsPlace() {
        Situation asked = situation("'questions':[{'type':'place','script':'emergency','opening':'着火了'}]");

        assertThat(decisions(asked, "顾不上了"))
                .flatExtracting(Decision::commands)
                .noneMatch(DialogCommand.Cancel.class::isInstance)
                .anyMatch(DialogCommand.Skip.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            没有危险       | NO
            不是，没有     | NO
            是             | YES
            有 快来        | YES
            不用           | UNCLEAR
            不行           | UNCLEAR
            好的           | UNCLEAR
            没有人在乎我   | OTHER
            没有，人还困着 | OTHER
            """)
    void onlyListedWordsDenyADanger(String words, YesNo expected) {
        assertThat(ExactConfirmation.answer(words, Confirmation.Kind.STILL_DANGER, RELEASE.notices()))
                .isEqualTo(expected);
    }

    private static boolean lowers(Command command) {
        return command instanceof EmergencyCommand.NoDanger
                || command instanceof FollowUpCommand.Withdraw
                || command instanceof FollowUpCommand.Fixed;
    }

    private static Situation emergency(String kind, String words) {
        return situation("'tickets':[{'ref':'t1','script':'emergency','words':'" + words
                + "','place':'3号楼2单元','told':'1m'}],'emergency':{'kind':'" + kind + "','ticket':'t1'}");
    }

    private static Situation situation(String json) {
        String line = "{'situation':{" + json + "},'message':'','commands':[{'do':'Unclear'}]}";
        return LabelledTurn.parse(line.replace('\'', '"'))
                .situation()
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
    }

    private static List<Decision> decisions(Situation situation, String words) {
        Message message = Message.read(READER, words, "", RELEASE.scripts(), situation.dialog());
        return Stream.of(GUESSES.split(" "))
                .map(name -> (name + ":").split(":", -1))
                .flatMap(name ->
                        Stream.of("", "t1").map(target -> new Label(Verb.valueOf(name[0]), name[1], target, words)))
                .flatMap(label -> new CommandBuilder(situation, message).build(List.of(label), 1).stream())
                .map(guess -> new CommandPolicy(situation, message, List.of(guess)).decide())
                .toList();
    }
}
