package org.bandeng.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Coded;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.springframework.core.io.ClassPathResource;

/**
 * One entry of {@code sample/month.yaml}: what happens to one report, topic, outage, activity or visit.
 *
 * @param ago how long before now it begins
 * @param recent whether that is elapsed time; otherwise it is working time
 * @param resident the name of the resident who writes; empty if nobody does
 * @param home such as {@code 5号楼1单元 302}; may be empty
 */
record SampleStory(int line, Duration ago, boolean recent, String resident, String home, List<Step> steps) {
    private static final String FILE = "sample/month.yaml";
    private static final List<String> OTHER_KEYS = List.of("ago", "just", "from", "home", "then");

    /** The key of a step, with the working time that usually passes before it. */
    @RequiredArgsConstructor
    enum Action implements Coded {
        SAYS(2),
        REPLY(6),
        DISPATCH(4),
        ACCEPT(18),
        START(20),
        NOTE(25),
        PARTS(35),
        FIXED(150),
        EXPLAINED(90),
        RATES(15),
        CALLED(30),
        WITHDRAW(10),
        MERGE(8),
        OUTAGE(0),
        RESTORED(140),
        TOPIC(10),
        POLL(30),
        VOTES(120),
        DECIDE(900),
        ACTIVITY(0),
        SIGN_UPS(90),
        VOLUNTEER(5),
        VISIT(0),
        WAIT(0);

        private final int usualMinutes;
    }

    /** One key of a story, with its values. */
    record Step(Action action, List<String> values) {
        String text() {
            return values.get(0);
        }

        List<String> rest() {
            return values.subList(1, values.size());
        }

        /** Varies with the seed between a half and one and a half of the usual time. */
        Duration delay(int seed) {
            return action == Action.WAIT
                    ? Duration.parse("PT" + text())
                    : Duration.ofSeconds(action.usualMinutes * (30L + Math.floorMod(seed, 60)));
        }
    }

    static List<SampleStory> shipped() throws IOException {
        YamlFile file = new YamlFile(FILE);
        List<SampleStory> stories =
                file.read(new ClassPathResource(FILE).getContentAsString(StandardCharsets.UTF_8)).stream()
                        .flatMap(top -> top.maps("stories").stream())
                        .map(SampleStory::read)
                        .toList();
        if (!file.problems().isEmpty()) {
            throw new IllegalStateException("The sample month has mistakes: " + file.problems());
        }
        return stories;
    }

    private static SampleStory read(YamlMap entry) {
        return new SampleStory(
                entry.line(),
                Duration.parse("PT" + entry.text(entry.has("just") ? "just" : "ago")),
                entry.has("just"),
                entry.optionalText("from").orElse(""),
                entry.optionalText("home").orElse(""),
                readSteps(entry).toList());
    }

    private static Stream<Step> readSteps(YamlMap entry) {
        entry.allowOnly(
                Stream.concat(OTHER_KEYS.stream(), Stream.of(Action.values()).map(Action::code))
                        .toList());
        return Stream.concat(
                entry.names().stream()
                        .flatMap(key ->
                                Coded.find(Action.class, key)
                                        .map(action -> new Step(action, entry.texts(key)))
                                        .stream()),
                entry.map("then").stream().flatMap(SampleStory::readSteps));
    }
}
