package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays conversations without a database, and carries out every reading of a message in turn. */
@Tag(Tags.FUZZING)
class ForcedConversationsTest {

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @ParameterizedTest
    @ValueSource(strings = {"你好", "楼道灯坏了", "停车的事", "那个东西", "3号楼电梯有异响", "东门垃圾桶满了", "东门路灯坏了|不用来了", "东门路灯坏了|改地点"})
    void noReadingMeetsSilenceOrTheSameQuestion(String history) {
        List<String> asked = List.of();
        for (String text : history.split("[|]", -1)) {
            asked = parts(ReplyPart.Kind.QUESTION, talk.say(text));
        }
        List<String> before = asked;

        for (String text : List.of("这个嘛", "修这个收费不", "都好几天了", "就在那边", "水管也漏了")) {
            talk.inEachReading(text, result -> {
                assertThat(result.reply()).as(talk.reading).isNotBlank();
                assertThat(parts(ReplyPart.Kind.QUESTION, result))
                        .as(talk.reading)
                        .hasSizeLessThan(2)
                        .noneMatch(before::contains);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"5号楼2单元楼道灯不亮, 另外门口垃圾没人收", "东门的井盖松了, 还有5号楼1单元门禁坏了", "3号楼1单元电梯停了, 另外东门有人摆摊占道"})
    void twoTicketsShareOneReceipt(String first, String second) {
        for (String one : List.of("", "today")) {
            for (String other : List.of("", "today")) {
                List<Label> labels =
                        List.of(new Label(Verb.START, one, "", first), new Label(Verb.START, other, "", second));
                talk.thenUndo(() -> assertThat(talk.say(first + "，" + second, forced -> read(labels, forced))
                                .reply())
                        .containsOnlyOnce("登记好了")
                        .containsOnlyOnce("编号 1013")
                        .containsOnlyOnce("编号 1014")
                        .containsOnlyOnce("改地点"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"5号楼2单元楼道灯不亮", "地库B区23号车位被占了", "充电棚的插座充不上电", "东门垃圾桶满了"})
    void everyReceiptEndsWithRepairsThatWork(String report) {
        List<String> receipts = new ArrayList<>();
        talk.inEachReading(
                report,
                result -> talk.opened().stream()
                        .filter(ticket -> !ticket.category().equals("policy-question"))
                        .forEach(ticket -> {
                            receipts.add(result.reply());
                            assertThat(result.reply())
                                    .as(talk.reading)
                                    .endsWith(Repair.line(RELEASE.notices(), ticket.today()));
                            repairs(DialogAction.Prioritize.class, "今天就要");
                            repairs(DialogAction.LocateTicket.class, "改地点", "6号楼1单元");
                            repairs(DialogAction.Recategorize.class, "不是这类事", "门禁坏了");
                        }));

        assertThat(receipts).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业光会收钱", "什么破物业", "这小区没法住了"})
    void aGrumbleIsAskedAboutAndOpensNoTicketByItself(String grumble) {
        assertThat(talk.say(grumble).reply()).contains("对不起", "什么情况");
        assertThat(talk.done).isEmpty();

        talk.thenUndo(() -> talk.say("我车位被占了没人管 地库B区23号"));
        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::category).containsExactly("parking");

        talk.offline.handle(new Input.Silence(false), talk.nextTurn());
        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::words).doesNotContain(grumble);
    }

    /** No model is asked, so none can misread the words. */
    private void repairs(Class<? extends DialogAction> action, String... messages) {
        talk.thenUndo(() -> List.of(messages)
                .forEach(text -> talk.say(text, forced -> {
                    throw new AssertionError(text + " is no exact command after " + talk.reading);
                })));
        assertThat(talk.done).as(talk.reading).hasAtLeastOneElementOfType(action);
    }

    private static Interpretation read(List<Label> labels, ForcedReadings forced) {
        return new CommandBuilder(forced.situation(), forced.message())
                .build(labels, 1)
                .orElseThrow();
    }

    private static List<String> parts(ReplyPart.Kind kind, TurnResult result) {
        return result.parts().stream()
                .filter(part -> part.is(kind))
                .map(ReplyPart::text)
                .toList();
    }
}
