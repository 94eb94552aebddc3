package org.bandeng.dialog;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.dialog.slot.PlaceSlot;
import org.jspecify.annotations.Nullable;

/**
 * A compiled dialog script.
 *
 * @param head the metadata and triggers
 * @param steps the program; nested branches are flattened into jumps
 * @param lines the source position of each step
 * @param types the value type of each slot; derived from the steps, and kept because every condition needs it
 */
public record Script(Head head, List<Step> steps, List<Line> lines, Map<String, ValueType> types) {

    public Script {
        steps = List.copyOf(steps);
        lines = List.copyOf(lines);
        types = Map.copyOf(types);
    }

    public Script(Head head, List<Step> steps, List<Line> lines) {
        this(head, steps, lines, typesIn(steps));
    }

    private static Map<String, ValueType> typesIn(List<Step> steps) {
        Map<String, ValueType> types = new HashMap<>();
        questionsIn(steps)
                .forEach(question ->
                        types.putIfAbsent(question.slot(), question.kind().type()));
        for (Step step : steps) {
            if (step instanceof Step.Set set) {
                types.putIfAbsent(set.slot(), set.to().type());
            }
        }
        return types;
    }

    /**
     * The metadata and triggers of a script.
     *
     * @param file the file name, for error messages
     * @param name the id used by other scripts and stored conversations, such as {@code lighting}
     * @param title the display name, such as 照明
     * @param purpose a description for authors
     * @param owner the maintainer, for authors
     * @param revision changes whenever the script's text changes
     * @param starts phrases that start the script when sent as a whole message
     * @param interrupts whether those phrases also work during another dialog
     * @param events the events that start the script, such as {@code subscribe}
     * @param examples training sentences for intent recognition
     * @param inPassing whether residents mention this intent beside another one without requesting it: 物业也不管
     * @param statedConfidential what the script says under {@code confidential}; null if nothing
     * @param spreads keywords of problems that affect a whole compound, such as 停电; any other report concerns one place
     * @param subjects the things that such a report may be about
     * @param about keywords with which residents later refer to such a report: 灯, 照明
     * @param englishExamples the sentences by which an English report gets this category
     */
    public record Head(
            String file,
            String name,
            String title,
            String purpose,
            String owner,
            String revision,
            Set<String> starts,
            boolean interrupts,
            Set<String> events,
            List<String> examples,
            boolean inPassing,
            @Nullable Boolean statedConfidential,
            List<String> spreads,
            Subjects subjects,
            List<String> about,
            List<String> englishExamples) {
        public Head {
            spreads = List.copyOf(spreads);
            about = List.copyOf(about);
            englishExamples = List.copyOf(englishExamples);
            starts = Set.copyOf(starts);
            events = Set.copyOf(events);
            examples = List.copyOf(examples);
        }

        /** Returns whether its dialogs stay on the server, and its tickets out of the open data and the work report. */
        public boolean confidential() {
            return Boolean.TRUE.equals(statedConfidential);
        }
    }

    /** A position in a file. Line and column start at 1. */
    public record Line(int line, int column) {}

    public String name() {
        return head.name();
    }

    public String title() {
        return head.title();
    }

    public String revision() {
        return head.revision();
    }

    /** Returns the questions in file order. */
    public Stream<Question> questions() {
        return questionsIn(steps);
    }

    private static Stream<Question> questionsIn(List<Step> steps) {
        return steps.stream().filter(Step.Ask.class::isInstance).map(step -> ((Step.Ask) step).question());
    }

    /** The question for a slot. */
    public Optional<Question> question(String slot) {
        if (!types.containsKey(slot)) {
            return Optional.empty();
        }
        for (Step step : steps) {
            if (step instanceof Step.Ask ask && ask.question().slot().equals(slot)) {
                return Optional.of(ask.question());
            }
        }
        return Optional.empty();
    }

    /** Returns the step index of the question for a slot, or 0 if there is none. */
    int indexOf(String slot) {
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof Step.Ask ask && ask.question().slot().equals(slot)) {
                return i;
            }
        }
        return 0;
    }

    /** Whether one of its questions is for a place. */
    public boolean asksForPlace() {
        return hasStep(step -> step instanceof Step.Ask ask && ask.question().kind() instanceof PlaceSlot);
    }

    /** Whether the script opens a ticket. Such a dialog can be paused and resumed. */
    public boolean opensTicket() {
        return hasStep(step -> step instanceof Step.OpenTicket);
    }

    /** Whether the script opens tickets, and none of them is an emergency. */
    public boolean opensOrdinaryTickets() {
        return opensTicket() && steps.stream().noneMatch(step -> step instanceof Step.OpenTicket open && open.urgent());
    }

    /** Whether it is for something to repair or clear away, unlike fees and praise, which people mention in passing. */
    public boolean isConcrete() {
        return opensTicket() && asksForPlace() && !head.inPassing();
    }

    /** Whether the words hold one of its keywords, however short. */
    public boolean hasKeywordIn(String words) {
        for (String about : head.about()) {
            if (words.contains(about)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it takes the stored home as the place of a report that names none. */
    public boolean takesHome() {
        return questions().anyMatch(question -> question.kind() instanceof PlaceSlot slot && slot.home());
    }

    /** Whether its reports wait for their place only if they must. */
    public boolean registersFirst() {
        return opensOrdinaryTickets()
                && questions().anyMatch(question -> question.kind() instanceof PlaceSlot slot && slot.ifNeeded());
    }

    public boolean isForEvent(String event) {
        return head.events().contains(event);
    }

    /** Whether the script looks up answers in the FAQ. */
    public boolean answersQuestions() {
        return hasStep(step -> step instanceof Step.Perform perform && perform.action() == Step.Action.FIND_ANSWER);
    }

    /** Whether only other scripts start this one. */
    public boolean isSubDialog() {
        return head.starts().isEmpty()
                && head.events().isEmpty()
                && head.examples().isEmpty();
    }

    /** Whether the script handles a message that was not understood. The next message may then be a new request. */
    public boolean isFallback() {
        return head.events().contains("not-understood") || head.events().contains("voice");
    }

    /** Returns a step's name for monitoring: the slot that it asks for, or else its type. */
    public String nameOf(int step) {
        if (step >= steps.size()) {
            return "end";
        }
        Step at = steps.get(step);
        return at instanceof Step.Ask ask
                ? ask.question().slot()
                : at.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Whether the text contains an {@code about} keyword that is long enough to be unambiguous: 晾衣架, but not 灯. */
    public boolean isNamedIn(String words) {
        for (String about : head.about()) {
            if (about.length() >= 3 && words.contains(about)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the script has too few examples to compete with scripts that have hundreds. This is true of most scripts that an
     * office writes.
     */
    public boolean hasFewExamples() {
        return head.examples().size() < 100;
    }

    private boolean hasStep(Predicate<Step> wanted) {
        for (int i = 0; i < steps.size(); i++) {
            if (wanted.test(steps.get(i))) {
                return true;
            }
        }
        return false;
    }
}
