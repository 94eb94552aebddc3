package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.READER;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.CommandBuilder;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.command.Verb;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Plays conversations without a database, and carries out every reading of a message in turn. */
class ForcedConversationsTest {

    private static final ReplyComposer COMPOSER = new ReplyComposer(RELEASE.notices(), PushRights.ANY_TIME);

    private final OfflineConversation conversation =
            new OfflineConversation(RELEASE, READER.directory(), DialogSimulator.COMMUNITY);
    private final SimulatedTickets tickets = new SimulatedTickets(RELEASE, READER.directory(), "", Map.of(), List.of());
    private final List<DialogAction> done = new ArrayList<>();
    private String reading = "";

    @ParameterizedTest
    @ValueSource(strings = {"你好", "楼道灯坏了", "停车的事", "那个东西", "3号楼电梯有异响", "东门垃圾桶满了", "东门路灯坏了|不用来了", "东门路灯坏了|改地点"})
    void noReadingMeetsSilenceOrTheSameQuestion(String history) {
        List<String> asked = List.of();
        for (String text : history.split("[|]", -1)) {
            asked = parts(ReplyPart.Kind.QUESTION, say(text));
        }
        List<String> before = asked;

        for (String text : List.of("这个嘛", "修这个收费不", "都好几天了", "就在那边", "水管也漏了")) {
            inEachReading(text, result -> {
                assertThat(result.reply()).as(reading).isNotBlank();
                assertThat(parts(ReplyPart.Kind.QUESTION, result))
                        .as(reading)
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
                thenUndo(() -> assertThat(say(first + "，" + second, forced -> read(labels, forced))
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
        inEachReading(report, result -> opened().stream()
                .filter(ticket -> !ticket.category().equals("policy-question"))
                .forEach(ticket -> {
                    receipts.add(result.reply());
                    assertThat(result.reply()).as(reading).endsWith(Repair.line(RELEASE.notices(), ticket.today()));
                    repairs(DialogAction.Prioritize.class, "今天就要");
                    repairs(DialogAction.LocateTicket.class, "改地点", "6号楼1单元");
                    repairs(DialogAction.Recategorize.class, "不是这类事", "门禁坏了");
                }));

        assertThat(receipts).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业光会收钱", "什么破物业", "这小区没法住了"})
    void aGrumbleIsAskedAboutAndNeverLost(String grumble) {
        assertThat(say(grumble).reply()).contains("对不起", "什么情况");
        assertThat(done).isEmpty();

        thenUndo(() -> say("我车位被占了没人管 地库B区23号"));
        assertThat(opened()).extracting(DialogAction.OpenTicket::category).containsExactly("parking");

        conversation.handle(new Input.Silence(false), nextTurn());
        assertThat(opened()).extracting(DialogAction.OpenTicket::words).containsExactly(grumble);
    }

    /** No model is asked, so none can misread the words. */
    private void repairs(Class<? extends DialogAction> action, String... messages) {
        thenUndo(() -> List.of(messages)
                .forEach(text -> say(text, forced -> {
                    throw new AssertionError(text + " is no exact command after " + reading);
                })));
        assertThat(done).as(reading).hasAtLeastOneElementOfType(action);
    }

    private void inEachReading(String text, Consumer<TurnResult> check) {
        List<Interpretation> readings = new ArrayList<>();
        reading = text;
        // An exact command has only this reading.
        thenUndo(() -> check.accept(say(text, forced -> {
            readings.addAll(forced.readings());
            return readings.remove(0);
        })));
        for (Interpretation each : readings) {
            reading = each.labels() + " with " + each.probability();
            thenUndo(() -> check.accept(say(text, forced -> each)));
        }
    }

    private void thenUndo(Runnable turns) {
        StoredConversation state = conversation.state();
        SimulatedTickets.State ticket = tickets.state();
        turns.run();
        conversation.setState(state);
        tickets.setState(ticket);
    }

    private TurnResult say(String text) {
        return conversation.say(text, "", nextTurn()).composedBy(COMPOSER);
    }

    private TurnResult say(String text, Function<ForcedReadings, Interpretation> model) {
        return conversation
                .say(
                        text,
                        "",
                        nextTurn(),
                        (learned, situation, message, context, mayAskOutside) ->
                                Mono.just(List.of(model.apply(new ForcedReadings(situation, message)))))
                .composedBy(COMPOSER);
    }

    private OfflineConversation.Surroundings nextTurn() {
        done.clear();
        tickets.beginTurn();
        return new OfflineConversation.Surroundings(
                READER.now(),
                null,
                tickets.at(READER.now()),
                tickets.state().withStaff(),
                action -> {
                    done.add(action);
                    return tickets.outcome(action, READER.now());
                },
                result -> {});
    }

    private List<DialogAction.OpenTicket> opened() {
        return done.stream()
                .filter(DialogAction.OpenTicket.class::isInstance)
                .map(DialogAction.OpenTicket.class::cast)
                .toList();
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
