package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.interpreter.reading.ScheduleBuilder;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads messages about a visit that the model was not trained on. It is Tuesday the 24th, and the visit is tomorrow at 15:00. */
class ScheduleBuilderTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    @Test
    void unseenMessagesAreUnderstoodWithoutAFalseAgreement() throws IOException {
        List<String> wrong = Files.readAllLines(Path.of("src/test/resources/replies/appointments.tsv")).stream()
                .skip(1)
                .map(row -> List.of(row.split("\t")))
                .filter(row -> !read(row).equals(row.get(3)))
                .map(row -> row + " was read as " + read(row))
                .toList();

        assertThat(wrong).isEmpty();
    }

    /** The last message was about 1003. */
    @ParameterizedTest
    @CsvSource({
        "明天上午九点过去, 1003",
        "接了，后天下午两点上门, 1003",
        "插座那单我接了，周四上午十点去看看, 1001",
        "窗户那家周四上午过去, 1004",
        "5号楼那家改周六上午十点, 1002",
        "灯那家我今天上午十一点顺路过去, 1002",
        "元旦我放假，2号上午十点吧, 1003",
        "1002改成明天下午四点, 1002",
        "602的明天下午三点去, 1004",
        "不是1003，我说的是1002，明天上午九点, 1002"
    })
    void aBusyRepairerNamesAJobOrGoesOnWithTheLast(String text, String job) {
        List<TurnSituation.Ticket> jobs = List.of(
                job("1004", "facilities", "窗户关不上", "8号楼3单元602", "4m", "agreed"),
                job("1003", "road-drainage", "马桶堵了，晚上没法用", "3号楼2单元501", "1m", null),
                job("1002", "lighting", "卧室的灯不亮", "5号楼1单元201", "2m", "offered"),
                job("1001", "water-power-gas-heating", "厨房插座没电", "7号楼2单元301", "9m", null));
        Situation situation = new TurnSituation(null, true, false, null, null, jobs, null)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);

        assertThat(commands(situation, text))
                .singleElement()
                .isInstanceOfSatisfying(
                        FollowUpCommand.Schedule.class,
                        step -> assertThat(step.ticket().number()).isEqualTo(job));
    }

    @ParameterizedTest
    @CsvSource({"1086 明天下午三点上门", "1086 今天去不了了", "改到周五上午 1086", "1086 配件到了，跟居民说一声"})
    void wordsAboutAJobThatHeDoesNotHaveReachNoOtherResident(String text) {
        List<TurnSituation.Ticket> jobs = List.of(job("1003", "road-drainage", "马桶堵了", "3号楼2单元501", "1m", "agreed"));
        Situation situation = new TurnSituation(null, true, false, null, null, jobs, null)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);

        assertThat(commands(situation, text))
                .isNotEmpty()
                .noneMatch(command -> command.toString().contains("1003"));
    }

    @ParameterizedTest
    @CsvSource({"我请假三天，11月28号回来", "回趟老家，周五回来", "休息两天 下周一上班"})
    void aDayOfReturnIsNoVisitWhateverTheModelGuesses(String text) {
        List<TurnSituation.Ticket> jobs = List.of(job("1003", "road-drainage", "马桶堵了", "3号楼2单元501", "1m", null));
        Situation situation = new TurnSituation(null, true, false, null, null, jobs, null)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
        Message message = Message.read(READER, text, "", RELEASE.scripts(), situation.dialog());

        assertThat(new ScheduleBuilder(situation, message).build(new Label(Verb.WORK, "visit-time", "1003", text)))
                .get()
                .isNotInstanceOf(FollowUpCommand.Schedule.class);
    }

    private static TurnSituation.Ticket job(
            String number, String script, String words, String place, String told, String visit) {
        return new TurnSituation.Ticket(number, script, words, place, told, "accepted", "assigned", false, 0, visit);
    }

    private static List<Command> commands(Situation situation, String text) {
        Message message = Message.read(READER, text, "", RELEASE.scripts(), situation.dialog());
        return new CommandPolicy(
                        situation, message, LearnedInterpreter.shipped().read(situation, message))
                .decide()
                .commands();
    }

    private static String read(List<String> row) {
        boolean worker = row.get(0).equals("worker");
        TurnSituation.Ticket ticket = new TurnSituation.Ticket(
                "t1",
                "water-power-gas-heating",
                "我家水管漏水",
                "3号楼2单元501",
                "5m",
                "accepted",
                worker ? "assigned" : null,
                false,
                0,
                row.get(1).equals("none") ? null : row.get(1));
        Situation situation = new TurnSituation(null, worker, false, null, null, List.of(ticket), null)
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
        return commands(situation, row.get(2)).stream()
                .flatMap(command ->
                        command instanceof FollowUpCommand.Schedule step ? Stream.of(describe(step)) : Stream.empty())
                .findFirst()
                .orElse("other");
    }

    private static String describe(FollowUpCommand.Schedule step) {
        FollowUpCommand.Schedule.Period time = step.time();
        return step.step() + (time == null ? "" : time.start().format(DateTimeFormatter.ofPattern(" d HH:mm")));
    }
}
