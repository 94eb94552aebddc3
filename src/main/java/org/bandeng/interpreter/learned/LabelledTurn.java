package org.bandeng.interpreter.learned;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A message in its situation, with the commands that it means. It is one line of a file in {@code understanding/turns}.
 *
 * @param group the conversation that it comes from; training and test sets are split by it
 * @param author who wrote it; test authors are never trained on
 * @param also other readings that are as good
 * @param weight how much it counts in training; 1 if it is left out
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LabelledTurn(
        String group,
        String author,
        TurnSituation situation,
        String message,
        List<Label> commands,
        List<List<Label>> also,
        @Nullable Double weight) {

    static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public LabelledTurn {
        situation = Objects.requireNonNullElse(situation, TurnSituation.NONE);
        also = Objects.requireNonNullElse(also, List.of());
    }

    /** Returns all acceptable readings, the first one first. */
    public List<List<Label>> readings() {
        return Stream.concat(Stream.of(commands), also.stream()).toList();
    }

    /** Returns whether a reading is one of the acceptable ones. Where the message is cut does not matter. */
    public boolean accepts(List<Label> reading) {
        return readings().stream()
                .anyMatch(right -> right.size() == reading.size()
                        && IntStream.range(0, right.size()).allMatch(i -> isSame(right.get(i), reading.get(i))));
    }

    /** A turn has one open question, so an answer names no target. */
    static boolean isSame(Label right, Label found) {
        return right.verb() == found.verb()
                && right.kind().equals(found.kind())
                && (right.verb() == Verb.ANSWER || right.target().equals(found.target()));
    }

    public String toJson() {
        return JSON.writeValueAsString(this);
    }

    public static LabelledTurn parse(String line) {
        return JSON.readValue(line, LabelledTurn.class);
    }

    /** Reads the turns that come with the program. */
    public static List<LabelledTurn> shipped() {
        return in("turns");
    }

    /** Reads the English turns that come with the program. */
    public static List<LabelledTurn> english() {
        return in("turns/english");
    }

    private static List<LabelledTurn> in(String folder) {
        try {
            Resource[] files = new PathMatchingResourcePatternResolver()
                    .getResources("classpath*:understanding/" + folder + "/*.jsonl");
            Arrays.sort(files, Comparator.comparing(file -> String.valueOf(file.getFilename())));
            List<LabelledTurn> turns = new ArrayList<>();
            for (Resource file : files) {
                turns.addAll(
                        parseAll(String.valueOf(file.getFilename()), file.getContentAsString(StandardCharsets.UTF_8)));
            }
            return turns;
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged turns cannot be read", e);
        }
    }

    /**
     * Reads the lines of a file.
     *
     * @throws IllegalArgumentException naming the first line that is no labelled turn
     */
    public static List<LabelledTurn> parseAll(String file, String text) {
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        List<LabelledTurn> turns = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    turns.add(parse(lines.get(i)).checked());
                }
            } catch (JacksonException | IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "%s:%d is no labelled turn: %s"
                                .formatted(
                                        file,
                                        i + 1,
                                        String.valueOf(e.getMessage())
                                                .lines()
                                                .findFirst()
                                                .orElse("")),
                        e);
            }
        }
        return turns;
    }

    private LabelledTurn checked() {
        if (message == null
                || commands == null
                || commands.isEmpty()
                || commands.stream().anyMatch(label -> label.verb() == null)) {
            throw new IllegalArgumentException("it needs \"message\", and \"commands\" that each have \"do\"");
        }
        return this;
    }
}
