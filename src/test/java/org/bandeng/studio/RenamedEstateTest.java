package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.READER;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renaming an estate changes nothing but the place: neither what is done nor what is said. */
@Tag(Tags.SLOW)
class RenamedEstateTest {

    private static final String NAME = "幸福里";

    private static final List<String> WRITTEN = List.of(
            "我住幸福里3号楼1单元201",
            "幸福里保安态度很差，我要投诉",
            "幸福里",
            "楼道灯坏了/幸福里3号楼2单元",
            "幸福里4号楼1单元楼上太吵/我们幸福里的老人都受不了/说错了，是幸福里5号楼1单元",
            "幸福里2号楼1单元停车的事/车位被占了",
            "幸福里物业电话多少",
            "在幸福里住居住证怎么办",
            "幸福里6号楼2单元有人晕倒了/在幸福里6号楼2单元301/打了120了",
            "幸福里7号楼1单元电梯有异响/幸福里东门的路灯也不亮/两个都催一下");

    @TempDir
    static Path folder;

    private static List<String> conversations;
    private static List<Played> expected;

    private record Played(String actions, String replies) {}

    @BeforeAll
    static void playInTheSandbox() throws IOException {
        Stream<String> firstMessages = LabelledTurn.parseAll(
                        "held-out.jsonl", Files.readString(Path.of("src/test/resources/turns/held-out.jsonl")))
                .stream()
                .filter(turn ->
                        turn.situation().tickets() == null && turn.situation().questions() == null)
                .map(LabelledTurn::message)
                .filter(text -> !text.contains(NAME) && !text.contains("/"))
                .limit(60)
                .map(text -> NAME + text);
        conversations = Stream.concat(WRITTEN.stream(), firstMessages).toList();
        expected = played(NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"桂花园", "光明家园", "响水湾", "火炬新村", "燃气公司宿舍", "电力花苑", "黑石铺", "松苑", "安康停车场家属院", "消防村", "电梯苑"})
    void decisionsStayTheSame(String name) throws IOException {
        List<Played> renamed = played(name);

        for (int i = 0; i < expected.size(); i++) {
            assertThat(renamed.get(i).actions).as(conversations.get(i)).isEqualTo(expected.get(i).actions);
            // A reply has a limit, so the name's length decides how many of its optional sentences fit.
            if (name.length() == NAME.length()) {
                assertThat(renamed.get(i).replies).as(conversations.get(i)).isEqualTo(expected.get(i).replies);
            }
        }
    }

    private static List<Played> played(String name) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name.hashCode() + ".csv"),
                Files.readString(Path.of("src/main/resources/community/demo.csv"))
                        .replace(NAME, name));
        PlaceDirectory directory = FileDirectory.read(file);
        return conversations.stream()
                .map(messages -> played(messages.replace(NAME, name), directory))
                .map(each -> new Played(each.actions.replace(name, NAME), each.replies.replace(name, NAME)))
                .toList();
    }

    private static Played played(String messages, PlaceDirectory directory) {
        OfflineConversation conversation = new OfflineConversation(RELEASE, directory, "社区");
        SimulatedTickets tickets = new SimulatedTickets(RELEASE, directory, "", Map.of(), List.of());
        List<Object> actions = new ArrayList<>();
        List<Object> replies = new ArrayList<>();
        for (String text : messages.split("/", -1)) {
            OfflineConversation.Surroundings around = new OfflineConversation.Surroundings(
                    READER.now(),
                    null,
                    tickets.at(READER.now()),
                    false,
                    action -> {
                        actions.add(action);
                        return tickets.outcome(action, READER.now());
                    },
                    result -> {});
            replies.add(conversation.say(text, "", around).reply());
        }
        return new Played(actions.toString(), replies.toString());
    }
}
