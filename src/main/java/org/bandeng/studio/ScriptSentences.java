package org.bandeng.studio;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.data.ValidationException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Lists and rewords what a valid script says to residents, without touching its comments. Pure. */
public final class ScriptSentences {

    private static final List<String> SPOKEN = List.of("say", "text", "again", "fill", "confirm", "offer to join");

    private ScriptSentences() {}

    /**
     * A sentence in the editor's list.
     *
     * @param key the script's key for it: {@code say}, {@code text} for a question, and so on
     * @param label the name of its question on a ticket; may be empty
     * @param options the labels of a question's choices
     * @param added whether the editor's form has written it, and so can remove it
     */
    public record Line(String key, String label, String sentence, List<String> options, boolean added) {

        public boolean hasPlaceholder() {
            return sentence.contains("{");
        }
    }

    /** Returns each sentence once, in the order of the script. */
    public static List<Line> lines(String text) {
        Map<String, Line> bySentence = new HashMap<>();
        steps(text)
                .forEach(step -> SPOKEN.forEach(key -> scalars(ScriptEdits.children(step, key))
                        .map(node -> node.getValue().strip())
                        .forEach(sentence -> bySentence.putIfAbsent(
                                sentence,
                                new Line(
                                        key,
                                        labelOf(step),
                                        sentence,
                                        key.equals("text") ? optionsOf(step) : List.of(),
                                        key.equals("text")
                                                && NewQuestion.slotOf(step).isPresent())))));
        return of(text).stream().map(bySentence::get).toList();
    }

    private static String labelOf(Node node) {
        return scalars(ScriptEdits.children(node, "label"))
                .map(ScalarNode::getValue)
                .findFirst()
                .orElse("");
    }

    private static List<String> optionsOf(Node step) {
        return ScriptEdits.children(step, "options")
                .flatMap(options -> options instanceof MappingNode map ? map.getValue().stream() : Stream.empty())
                .map(option -> option.getValueNode() instanceof ScalarNode label
                        ? label.getValue()
                        : labelOf(option.getValueNode()))
                .filter(label -> !label.isEmpty())
                .toList();
    }

    public static List<String> of(String text) {
        return nodes(text).map(node -> node.getValue().strip()).distinct().toList();
    }

    /**
     * Replaces a sentence wherever the script says it.
     *
     * @throws ValidationException if the script no longer has the sentence, or the wording is empty
     */
    public static String reworded(String text, String sentence, String wording) {
        ValidationException.require(of(text).contains(sentence), "sentence-gone", "sentence");
        ValidationException.require(!wording.isBlank(), "sentence-empty", "wording");
        List<ScalarNode> found = nodes(text)
                .filter(node -> node.getValue().strip().equals(sentence))
                .toList();
        String edited = text;
        // From the end, so that the positions of the others stay right.
        for (int i = found.size() - 1; i >= 0; i--) {
            edited = ScriptEdits.replace(edited, found.get(i), StoryWriter.scalar(wording));
        }
        return edited;
    }

    private static Stream<ScalarNode> nodes(String text) {
        return scalars(steps(text).flatMap(step -> SPOKEN.stream().flatMap(key -> ScriptEdits.children(step, key))))
                .distinct()
                .sorted(Comparator.comparingInt(node -> node.getStartMark().getIndex()));
    }

    private static Stream<Node> steps(String text) {
        return ScriptEdits.descendants(ScriptEdits.parse(text))
                .flatMap(node -> node instanceof SequenceNode steps ? steps.getValue().stream() : Stream.empty());
    }

    private static Stream<ScalarNode> scalars(Stream<Node> nodes) {
        return nodes.flatMap(ScriptEdits::descendants)
                .filter(ScalarNode.class::isInstance)
                .map(ScalarNode.class::cast);
    }
}
