package org.bandeng.studio;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.data.ValidationException;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Lists and rewords what a valid script says to residents, without touching its comments. Pure. */
public final class ScriptSentences {

    private static final List<String> SPOKEN = List.of("say", "text", "again", "fill", "confirm", "offer to join");

    private ScriptSentences() {}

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
        return ScriptEdits.descendants(ScriptEdits.parse(text))
                .flatMap(node -> node instanceof SequenceNode steps ? steps.getValue().stream() : Stream.empty())
                .flatMap(step -> SPOKEN.stream().flatMap(key -> ScriptEdits.children(step, key)))
                .flatMap(ScriptEdits::descendants)
                .filter(ScalarNode.class::isInstance)
                .map(ScalarNode.class::cast)
                .distinct()
                .sorted(Comparator.comparingInt(node -> node.getStartMark().getIndex()));
    }
}
