package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row gives the model's readings by hand, so the table tests the policy alone. */
class CommandPolicyTest {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));

    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private static final String LAMP = "{'ref':'t1','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'1m'";

    private static final Map<String, String> SITUATIONS = Map.of(
            "none", "'tickets':[]",
            "open", "'tickets':[" + LAMP + "}]",
            "older", "'tickets':[" + LAMP.replace("1m", "2h") + "}]",
            "two", "'tickets':[" + LAMP + "},{'ref':'t2','script':'elevator','words':'电梯坏了','told':'3m'}]",
            "survey", "'tickets':[" + LAMP + ",'status':'resolved','survey':true}]",
            "withdrawn", "'tickets':[" + LAMP + ",'status':'withdrawn'}]",
            "assigned", "'staff':true,'tickets':[" + LAMP + ",'relation':'assigned'}]",
            "asked", "'questions':[{'type':'place','script':'lighting','opening':'楼道灯坏了'}]",
            "danger", "'questions':[{'type':'confirmation','subject':'danger'}]",
            "fire",
                    "'tickets':[{'ref':'t1','script':'emergency','words':'着火了','place':'3号楼2单元','told':'1m'}],'emergency':{'kind':'fire','ticket':'t1'}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            open      | 不用修了           | WITHDRAW t1 1                        | confirm WITHDRAW [t1]
            open      | 灯亮了             | FIXED t1 1                           | confirm SOLVED [t1]
            open      | 该修了吧           | WITHDRAW t1 0.3; URGE t1 0.2         | Comment
            two       | 不用修了           | WITHDRAW t1 0.5; WITHDRAW t2 0.45    | confirm WITHDRAW [t1, t2]
            two       | 还没来             | URGE t1 0.5; URGE t2 0.4             | which [t1, t2]
            two       | 灯还没人来         | URGE t1 0.8; URGE t2 0.1             | Urge
            two       | 啥时候来           | ASK_ABOUT:when t1 0.5; ASK_ABOUT:when t2 0.5 | ListTickets
            open      | 是5号楼1单元       | RELOCATE t1 0.9                      | Relocate
            open      | 是5号楼1单元       | RELOCATE t1 0.5; COMMENT t1 0.3      | confirm RELOCATE [t1]
            open      | 今晚还有暴雨       | COMMENT t1 0.6; RAISE_PRIORITY t1 0.3 | Comment
            older     | 今晚还有暴雨       | COMMENT t1 0.6; RAISE_PRIORITY t1 0.3 | Comment
            older     | 今晚还有暴雨 | RAISE_PRIORITY t1 0.75 | RaisePriority
            older     | 今晚还有暴雨       | COMMENT t1 0.8; RAISE_PRIORITY t1 0.1 | Comment
            none      | 我住5号楼1单元 楼上漏水 | SET_HOME - 1                    | Start
            none      | 我住5号楼1单元501  | SET_HOME - 1                         | SetHome
            open      | 门禁刷不开         | COMMENT t1 0.6; START - 0.4          | Start
            open      | 今晚还有暴雨       | COMMENT t1 0.8; RAISE_PRIORITY t1 0.1 | Comment
            none      | 我住5号楼1单元 楼上漏水 | SET_HOME - 1                    | Start
            none      | 我住5号楼1单元501  | SET_HOME - 1                         | SetHome
            open      | 门禁刷不开         | COMMENT t1 0.8; START - 0.2          | Start
            open      | 5号楼1单元着火了   | COMMENT t1 1                         | RaiseAlarm
            asked     | 楼道里冒烟了       | ANSWER 0 1                           | RaiseAlarm
            asked     | 我叫儿子换         | CANCEL - 1                           | confirm ABANDON []
            asked     | 我叫儿子换         | CANCEL - 0.5                         | AddDetail
            survey    | 挺好的             | RATE:5 t1 0.9                        | Rate 5
            survey    | 挺好的             | RATE:5 t1 0.6; NOT_FIXED t1 0.3      | Rate 0
            survey    | 太慢了             | RATE:1 t1 1                          | Rate 0
            survey    | 2分 太慢了         | RATE:5 t1 1                          | Rate 2
            withdrawn | 还是来吧           | RESTORE t1 0.9                       | Restore
            withdrawn | 怎么这样           | RESTORE t1 0.6                       | confirm RESTORE [t1]
            assigned  | 换好了             | WORK:resolve t1 1                    | confirm WORK [t1]
            assigned  | 那就下午三点       | WORK:tell-resident t1 0.9            | Work
            assigned  | 那就下午三点       | WORK:tell-resident t1 0.5            | Work
            survey    | 1分好还是5分好     | RATE:5 t1 1                          | Rate 0
            danger    | 别问了快点         | ANSWER 0 1                           | confirm DANGER []
            danger    | 没有               | ANSWER 0 1                           | Deny
            fire      | 我是打个比方       | NO_DANGER - 0.9                      | confirm STILL_DANGER [t1]
            fire      | 我是打个比方       | NO_DANGER - 0.75                     | confirm STILL_DANGER [t1]
            fire      | 我是打个比方       | NO_DANGER - 0.5                      | confirm STILL_DANGER [t1]
            fire      | 我家也着火了       | NO_DANGER - 1                        | UpdateEmergency
            fire      | 7号楼1单元也着火了 | UPDATE_EMERGENCY - 1                 | RaiseAlarm
            """)
    void decidesAboutAGuess(String situation, String text, String readings, String expected) {
        String line = "{'situation':{" + SITUATIONS.get(situation) + "},'message':'','commands':[{'do':'Unclear'}]}";
        Situation known = LabelledTurn.parse(line.replace('\'', '"'))
                .situation()
                .toSituation(RELEASE.scripts(), RELEASE.notices(), READER);
        Message message = Message.read(READER, text, "", RELEASE.scripts(), known.dialog());
        List<Interpretation> guesses = Stream.of(readings.split("; "))
                .map(reading -> reading.split(" "))
                .map(parts -> new CommandBuilder(known, message)
                        .build(List.of(label(parts, text)), Double.parseDouble(parts[2]))
                        .orElseThrow())
                .toList();

        assertThat(describe(new CommandPolicy(known, message, guesses).decide()))
                .isEqualTo(expected);
    }

    private static Label label(String[] parts, String text) {
        String[] name = (parts[0] + ":").split(":", -1);
        return new Label(Verb.valueOf(name[0]), name[1], parts[1].equals("-") ? "" : parts[1], text);
    }

    private static String describe(Decision decision) {
        if (decision instanceof Decision.Confirm confirm) {
            return "confirm " + confirm.question().kind() + " "
                    + confirm.question().tickets();
        }
        if (decision instanceof Decision.Clarify which) {
            return "which " + which.tickets().stream().map(KnownTicket::number).toList();
        }
        Command command = decision.commands().get(0);
        return command.getClass().getSimpleName()
                + (command instanceof FollowUpCommand.Rate rate ? " " + rate.score() : "");
    }
}
