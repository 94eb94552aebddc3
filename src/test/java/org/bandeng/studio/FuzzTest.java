package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Variables;
import org.bandeng.dialog.check.RandomDialogEnvironment;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays 50,000 random turns twice. No turn may throw or go unanswered, the resident must be able to leave each dialog,
 * and both runs must give the same result. Set the number of turns with {@code -Dbandeng.fuzz.turns=10000000}.
 */
@Tag(Tags.FUZZING)
class FuzzTest {

    private static final long TURNS = Long.getLong("bandeng.fuzz.turns", 50_000);
    private static final int TURNS_OF_ONE = 100;
    private static final int LOOKED_AT_CLOSELY = 25;

    /** The number of examples taken from each script. A longer run takes more. */
    private static final long EXAMPLES = TURNS / 1_250;

    private static final LocalDateTime NOW = LocalDateTime.of(2026, 11, 24, 10, 0);

    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final RandomDialogEnvironment HOUSE = new RandomDialogEnvironment(RELEASE.scripts());
    private static final List<Input.Words> VOCABULARY = vocabulary();

    @Test
    void nothingThatResidentsSayBreaksAConversation() {
        List<String> broken = LongStream.range(0, TURNS / TURNS_OF_ONE)
                .boxed()
                .flatMap(seed -> resident(seed).stream())
                .limit(5)
                .toList();

        assertThat(broken).isEmpty();
    }

    /** Plays one resident's conversation twice and returns the violations. */
    private static List<String> resident(long seed) {
        List<Input> said = new ArrayList<>();
        try {
            Conversation first = new Conversation(seed, said);
            first.live(true);
            Conversation again = new Conversation(seed, new ArrayList<>());
            again.live(false);
            if (!again.state.equals(first.state) || again.heard != first.heard) {
                first.broken.add("seed %d: played again it went otherwise".formatted(seed));
            }
            return first.broken;
        } catch (RuntimeException | AssertionError e) {
            return List.of("seed %d: %s after %s".formatted(seed, e, said));
        }
    }

    private static final class Conversation {
        private final long seed;
        private final SplittableRandom chance;
        private final List<Input> said;
        private final List<String> broken = new ArrayList<>();
        private final Variables variables;
        private ConversationState state = ConversationState.EMPTY;
        private int heard;

        Conversation(long seed, List<Input> said) {
            this.seed = seed;
            this.said = said;
            this.chance = new SplittableRandom(seed);
            LocalDateTime now = NOW.plusHours(chance.nextInt(24 * 7));
            this.variables =
                    RELEASE.variables("幸福里社区", chance.nextBoolean() ? null : RandomDialogEnvironment.HOME, now);
        }

        void live(boolean closely) {
            for (int turn = 0; turn < TURNS_OF_ONE; turn++) {
                Input input = next();
                said.add(input);
                RandomDialogEnvironment.Turned turned = HOUSE.turn(state, input, variables, chance);
                state = turned.state();
                heard = 31 * heard + turned.replies().hashCode();
                if (closely) {
                    tell(RandomDialogEnvironment.brokenBy(turned, input));
                    if (chanceless(turn)) {
                        tell(HOUSE.brokenIn(state, variables));
                        ConversationState kept = DialogJson.readState(DialogJson.write(state));
                        tell(kept.equals(state) ? "" : "the state is not the same when it is read back");
                    }
                }
            }
        }

        private boolean chanceless(int turn) {
            return (seed + turn) % LOOKED_AT_CLOSELY == 0;
        }

        private void tell(String what) {
            if (!what.isEmpty()) {
                broken.add("seed %d: %s after %s".formatted(seed, what, said));
            }
        }

        /** Returns a plausible answer to the pending question about half the time, otherwise a random input. */
        private Input next() {
            Question question =
                    DialogEngine.pendingQuestion(RELEASE.scripts(), state).orElse(null);
            int kind = chance.nextInt(100);
            if (question != null && kind < 45) {
                return answer(question);
            }
            if (kind < 52) {
                return new Input.Picture(String.valueOf(kind));
            }
            if (kind < 56) {
                return new Input.Silence(chance.nextBoolean());
            }
            if (kind < 59) {
                return RandomDialogEnvironment.event(chance, VOCABULARY.get(chance.nextInt(VOCABULARY.size())));
            }
            Input.Words words = VOCABULARY.get(chance.nextInt(VOCABULARY.size()));
            Input.Command.Type[] types = Input.Command.Type.values();
            return kind < 70 ? words : new Input.Command(types[chance.nextInt(types.length)], words);
        }

        private Input answer(Question question) {
            if (question.kind() instanceof ChoiceSlot choice && chance.nextBoolean()) {
                List<ChoiceSlot.Option> options = List.copyOf(choice.options().values());
                ChoiceSlot.Option option = options.get(chance.nextInt(options.size()));
                return Input.Words.of(option.label());
            }
            return RandomDialogEnvironment.ANSWERS.get(chance.nextInt(RandomDialogEnvironment.ANSWERS.size()));
        }
    }

    /** Returns phrases from the scripts and some edge cases, interpreted without an open dialog. */
    private static List<Input.Words> vocabulary() {
        Set<String> words = new LinkedHashSet<>();
        for (Script script : RELEASE.scripts().all()) {
            words.addAll(script.head().starts());
            script.head().examples().stream().limit(EXAMPLES).forEach(words::add);
            words.addAll(script.head().about());
            script.questions()
                    .map(Question::kind)
                    .filter(ChoiceSlot.class::isInstance)
                    .flatMap(slotType -> ((ChoiceSlot) slotType).options().values().stream())
                    .flatMap(option -> Stream.concat(Stream.of(option.label()), option.words().stream()))
                    .forEach(words::add);
        }
        List.of("3号楼2单元", "三栋", "东门", "地下车库", "5号楼1单元501漏水", "我家门口", "对了，车位也被占了", "还有路灯也不亮")
                .forEach(words::add);
        List.of("不对，是3单元", "不是2单元，是3单元", "说错了", "改成路灯", "不对", "电梯困人了", "冒烟了", "有煤气味", "救命", "上次着火")
                .forEach(words::add);
        List.of(
                        "",
                        " ",
                        "。",
                        "？？？",
                        "😀",
                        "{place}",
                        "{ticket.number} $1 \\",
                        "<script>alert(1)</script>",
                        "' or 1=1 --",
                        "１２３",
                        "٣",
                        "\u0000\u200b",
                        "长".repeat(3000))
                .forEach(words::add);
        List.of(
                        "1010",
                        "编号1010怎么样了",
                        "第二个",
                        "昨晚十点",
                        "明天下午三点",
                        "每天早上六点",
                        "13812345678",
                        "三天",
                        "好了",
                        "还没来",
                        "谢谢",
                        "继续",
                        "上一步",
                        "重来")
                .forEach(words::add);
        MessageReader reader = new MessageReader(RELEASE.understanding(), FileDirectory.demo(), null, NOW);
        return words.stream().map(each -> analyzed(each, reader)).toList();
    }

    private static Input.Words analyzed(String text, MessageReader reader) {
        MessageAnalysis read = reader.words(text, "", null).analysis();
        return new Input.Words(
                text,
                new MessageAnalysis(
                        read.place(),
                        read.time(),
                        RELEASE.categoriesOf(text).get(0),
                        RELEASE.understanding().detectEmergency(text, 0)));
    }
}
