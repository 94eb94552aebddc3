package org.bandeng.studio;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.data.ValidationException;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A question from the editor's form. It is asked just before a ticket is opened, and its answer goes into the summary. It is
 * optional, so that a resident who cannot answer still gets a ticket.
 *
 * @param label stands before the answer on the ticket
 * @param kind {@code text}, {@code yes-no} or {@code choice}
 * @param skipToday whether a report that cannot wait is registered without the question
 */
public record NewQuestion(String wording, String label, String kind, List<String> options, boolean skipToday) {

    public NewQuestion {
        ValidationException.require(!wording.isBlank() && !label.isBlank(), "question-empty", "wording");
        ValidationException.require(List.of("text", "yes-no", "choice").contains(kind), "invalid", "kind");
        ValidationException.require(
                !kind.equals("choice") || (options.size() >= 2 && options.size() <= 9), "question-options", "options");
    }

    /** A step that opens an ordinary ticket, in its list. An emergency must wait for no question. */
    private record Opening(SequenceNode steps, Node step) {}

    /**
     * Returns the text of a valid script with this question.
     *
     * @throws ValidationException if the script opens no ordinary ticket
     */
    public String addTo(String text) {
        int count = openings(text).size();
        ValidationException.require(count > 0, "question-no-ticket", "");
        String edited = text;
        for (int i = 0; i < count; i++) {
            edited = addBefore(openings(edited).get(i), edited);
        }
        return edited;
    }

    /**
     * Returns the text of a valid script without the added questions that have this wording.
     *
     * @throws ValidationException if it has none
     */
    public static String removeFrom(String text, String wording) {
        String edited = text;
        for (Optional<Node> step = added(edited, wording); step.isPresent(); step = added(edited, wording)) {
            edited = without(step.get(), edited);
        }
        ValidationException.require(!edited.equals(text), "sentence-gone", "sentence");
        return edited;
    }

    /** Returns the name under which a step keeps its answer, if it is an added question. */
    static Optional<String> slotOf(Node step) {
        return Stream.concat(ScriptEdits.children(step, "ask"), ScriptEdits.children(step, "choose"))
                .flatMap(node -> node instanceof ScalarNode name ? Stream.of(name.getValue()) : Stream.empty())
                .filter(name -> name.matches("extra[0-9]+"))
                .findFirst();
    }

    private static Optional<Node> added(String text, String wording) {
        return ScriptEdits.descendants(ScriptEdits.parse(text))
                .filter(step -> slotOf(step).isPresent() && has(step, "text", wording))
                .findFirst();
    }

    private static String without(Node question, String text) {
        int begin = question.getStartMark().getIndex();
        // A condition that holds nothing but the question goes with it.
        int first = ScriptEdits.descendants(ScriptEdits.parse(text))
                .filter(step -> ScriptEdits.children(step, "else").findAny().isEmpty())
                .filter(step -> ScriptEdits.children(step, "then")
                        .anyMatch(node -> node instanceof SequenceNode then
                                && then.getValue().size() == 1
                                && then.getValue().getFirst().getStartMark().getIndex() == begin))
                .findFirst()
                .orElse(question)
                .getStartMark()
                .getLine();
        Mark end = ScriptEdits.descendants(question).toList().getLast().getEndMark();
        // A block of text ends at the start of the line after it.
        int last = end.getColumn() == 0 ? end.getLine() - 1 : end.getLine();
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        lines.subList(first, lines.get(last + 1).isBlank() ? last + 2 : last + 1)
                .clear();
        return String.join("\n", lines)
                .replaceAll("｜[^｜\n]*：\\{" + slotOf(question).orElseThrow() + "}", "");
    }

    private String addBefore(Opening opening, String text) {
        ValidationException.require(
                opening.steps.getFlowStyle() == DumperOptions.FlowStyle.BLOCK, "question-layout", "");
        String slot = Stream.iterate(1, i -> i + 1)
                .map(i -> "extra" + i)
                .filter(name -> !text.contains(name))
                .findFirst()
                .orElseThrow();
        ScalarNode summary = (ScalarNode)
                ScriptEdits.children(opening.step, "summary").findFirst().orElseThrow();
        // The bar lets AddedAnswers keep the answer out of the routing and the gist.
        String longer = "%s｜%s：{%s}".formatted(summary.getValue().strip(), label, slot);
        int start = text.offsetByCodePoints(0, opening.step.getStartMark().getIndex());
        return new StringBuilder(ScriptEdits.replace(text, summary, StoryWriter.scalar(longer)))
                .insert(
                        text.lastIndexOf('\n', text.lastIndexOf('-', start)) + 1,
                        toYaml(slot).indent(opening.steps.getStartMark().getColumn()) + "\n")
                .toString();
    }

    private String toYaml(String slot) {
        boolean choice = kind.equals("choice");
        List<String> lines = new ArrayList<>(List.of(
                (choice ? "- choose: " : "- ask: ") + slot,
                "  label: " + StoryWriter.scalar(label),
                "  text: " + StoryWriter.scalar(wording),
                "  optional: true",
                choice ? "  options:" : "  accept: " + kind));
        for (int i = 0; choice && i < options.size(); i++) {
            lines.add("    option" + (i + 1) + ": " + StoryWriter.scalar(options.get(i)));
        }
        String step = String.join("\n", lines);
        return skipToday ? "- when: today == false\n  then:\n" + step.indent(4) : step;
    }

    private static List<Opening> openings(String text) {
        return ScriptEdits.descendants(ScriptEdits.parse(text))
                .filter(SequenceNode.class::isInstance)
                .map(SequenceNode.class::cast)
                .flatMap(steps -> steps.getValue().stream().map(step -> new Opening(steps, step)))
                .filter(each -> has(each.step, "ticket", "open") && !has(each.step, "urgent", "true"))
                .toList();
    }

    private static boolean has(Node step, String key, String value) {
        return ScriptEdits.children(step, key)
                .anyMatch(node -> node instanceof ScalarNode scalar
                        && scalar.getValue().strip().equals(value));
    }
}
