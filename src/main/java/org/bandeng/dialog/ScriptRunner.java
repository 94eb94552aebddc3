package org.bandeng.dialog;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.ImageSlot;
import org.jspecify.annotations.Nullable;

/** Runs one script from one input until it waits or ends. */
final class ScriptRunner {

    /** More steps than any sensible script takes in one turn. */
    static final int MAX_STEPS = 500;

    /** If a script ends with this variable set, the latest paused dialog resumes. */
    static final String RESUMES = "#resumes";

    private static final Pattern TIME = Pattern.compile("[0-9]{4}-([0-9]{2})-([0-9]{2})T([0-9]{2}:[0-9]{2}).*");

    static final int TRIES_BEFORE_STAFF_OFFER = 3;
    static final int MAX_TRIES = 5;
    private static final int MAX_ECHO_LENGTH = 60;

    private final TurnState turn;
    private final Script script;
    private final Map<String, ValueType> slotTypes;
    private DialogFrame state;
    private @Nullable Input input;
    private boolean quiet;
    private @Nullable DialogAction action;
    private String target = "";
    private Map<String, String> choices = Map.of();

    /** @param quiet whether to suppress the messages before the waiting question, because they were already sent */
    ScriptRunner(TurnState turn, Script script, DialogFrame state, @Nullable Input input, boolean quiet) {
        this.turn = turn;
        this.script = script;
        this.slotTypes = script.types();
        this.state = state;
        this.input = input;
        this.quiet = quiet;
    }

    Step.Flow run() {
        Step.Flow flow = Step.Flow.CONTINUE;
        for (int step = 0; flow == Step.Flow.CONTINUE; step++) {
            if (step == MAX_STEPS) {
                throw new IllegalStateException(
                        "Script \"%s\" takes more than %d steps in one turn".formatted(script.name(), MAX_STEPS));
            }
            turn.recordStep(script, state.at());
            flow = state.at() < script.steps().size()
                    ? script.steps().get(state.at()).runIn(this)
                    : Step.Flow.END;
        }
        return flow;
    }

    DialogFrame state() {
        return state;
    }

    void setState(DialogFrame changed) {
        state = changed;
    }

    /** Leaves an input for the next question. */
    void setInput(@Nullable Input unused) {
        input = unused;
    }

    TurnState turn() {
        return turn;
    }

    Script script() {
        return script;
    }

    boolean isQuiet() {
        return quiet;
    }

    @Nullable DialogAction effect() {
        return action;
    }

    String target() {
        return target;
    }

    Map<String, String> choices() {
        return choices;
    }

    boolean hasAnswer(String name) {
        return state.answers().containsKey(name);
    }

    Answer answer(String name) {
        Answer known = state.answers().get(name);
        if (known != null) {
            return known;
        }
        if (name.equals("request")) {
            return Answer.of(state.opening().text());
        }
        if (name.equals("vague")) {
            return Answer.of(AnswerPatterns.isVague(state.opening().text(), script));
        }
        if (name.equals("located")) {
            return Answer.of(state.opening().analysis().place().isClear());
        }
        if (name.equals("today")) {
            return Answer.of(isForToday());
        }
        String fact = turn.variable(name);
        return name.equals("now") ? new Answer(fact, spokenTime(fact)) : Answer.of(fact);
    }

    boolean isForToday() {
        return state.opening().analysis().today();
    }

    /** Formats 2026-11-24T20:05 as 11月24日20:05. */
    private static String spokenTime(String time) {
        Matcher parts = TIME.matcher(time);
        return parts.matches()
                ? "%d月%d日%s"
                        .formatted(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), parts.group(3))
                : time;
    }

    /** Returns the typed value of a variable, for expressions. */
    Object value(String name) {
        ValueType valueType = slotTypes.get(name);
        if (valueType == null) {
            valueType = Variable.of(name).map(Variable::type).orElse(ValueType.TEXT);
        }
        return valueType.of(answer(name).value());
    }

    int jumpCount() {
        return state.jumps();
    }

    TurnState.Cancelled cancelOther() {
        return turn.cancelOther();
    }

    void handOver() {
        turn.pauseOthers();
    }

    Step.Flow next() {
        return jump(state.at() + 1);
    }

    Step.Flow jump(int index) {
        state = state.at(index);
        return Step.Flow.CONTINUE;
    }

    void setAnswer(String name, Answer answer) {
        state = state.with(name, answer);
    }

    void say(Prompt prompt, ReplyPart.@Nullable Kind kind) {
        if (!quiet) {
            turn.say(part(kind == null ? impliedKind() : kind, prompt));
        }
    }

    /** Tells from its place what a {@code say} is for. This never changes the order within one script. */
    private ReplyPart.Kind impliedKind() {
        if (hasAnswer("alarm") || script.head().events().stream().anyMatch(event -> event.startsWith("emergency"))) {
            return ReplyPart.Kind.DANGER;
        }
        if (hasAnswer("asks") || script.answersQuestions()) {
            return ReplyPart.Kind.ANSWER;
        }
        return script.opensTicket() && turn.hasSpokenOf(answer("ticket.number").value())
                ? ReplyPart.Kind.ADVICE
                : ReplyPart.Kind.RECEIPT;
    }

    private ReplyPart part(ReplyPart.Kind kind, Prompt prompt) {
        Template wording = prompt.variantFor(turn.turns());
        Map<String, String> values = new HashMap<>();
        Stream.concat(wording.names().stream(), Stream.of("ticket.number", "ticket.office", "ticket.subject"))
                .forEach(name -> values.put(name, displayText(name)));
        return new ReplyPart(kind, wording, values);
    }

    Step.Flow effect(DialogAction wanted) {
        action = wanted;
        state = state.at(state.at() + 1).afterAction();
        return Step.Flow.EFFECT;
    }

    Step.Flow leaveFor(String dialog, Step.Flow flow) {
        target = dialog;
        return flow;
    }

    /**
     * Takes the resident's own room out of the place of a complaint about a neighbour.
     *
     * @param more what the resident said besides the opening message
     * @param own whether the place is known to be the resident's address
     */
    Answer awayFromComplainant(Answer place, String category, String more, boolean own) {
        Input.Words opening = state.opening();
        Candidate home = turn.home();
        return NeighbourComplaint.in(category, opening.text() + " " + more)
                .map(complaint -> {
                    // A second report takes the place of the first, which may have been a repair at home.
                    boolean inherited = opening.analysis().place().places().stream()
                                    .anyMatch(each -> each.name().equals(place.text()))
                            && !complaint.namesRoomOf(place.text())
                            && NeighbourComplaint.pointsAtNeighbour(opening.text());
                    return complaint.locate(
                            place.text(), own || inherited ? place.text() : home == null ? "" : home.name());
                })
                .map(text -> new Answer(place.value(), text))
                .orElse(place);
    }

    String withStaffOffer(String said) {
        return state.tries() >= TRIES_BEFORE_STAFF_OFFER ? said + "\n" + turn.phrase("offer-person", Map.of()) : said;
    }

    Step.Flow sayAndWait(String said) {
        // Restore the placeholder, so that the composer can omit a repeated ticket number.
        String number = displayText("ticket.number");
        String wording = number.isEmpty() ? said : said.replace("编号 " + number + "（", "编号 {ticket.number}（");
        turn.say(
                wording.equals(said)
                        ? ReplyPart.Kind.QUESTION.of(said)
                        : new ReplyPart(
                                ReplyPart.Kind.QUESTION, new Template(wording), Map.of("ticket.number", number)));
        return Step.Flow.WAIT;
    }

    /** Returns the comma-separated media ids of the pictures sent in this dialog. */
    String pictures() {
        return Stream.concat(
                        Stream.of("picture"),
                        script.questions()
                                .filter(question -> question.kind() instanceof ImageSlot)
                                .map(Question::slot))
                .map(slot -> answer(slot).value())
                .filter(media -> !media.isEmpty())
                .collect(Collectors.joining(","));
    }

    void addPicture(Input.Picture picture) {
        script.questions()
                .filter(question -> question.kind() instanceof ImageSlot)
                .findFirst()
                .ifPresent(question -> setAnswer(
                        question.slot(), ImageSlot.addPicture(answerOrNothing(question.slot()), picture.media())));
    }

    private Answer answerOrNothing(String slot) {
        return state.answers().getOrDefault(slot, Answer.NOTHING);
    }

    void offerChoices(String slot, Map<String, String> options) {
        Map<String, String> ids = new LinkedHashMap<>();
        options.forEach((key, caption) -> ids.put("answer:" + slot + ":" + key, caption));
        choices = ids;
    }

    static String tapped(Input.Words words, String slot) {
        String prefix = "answer:" + slot + ":";
        return words.tapped().startsWith(prefix) ? words.tapped().substring(prefix.length()) : "";
    }

    @Nullable Input takeInput() {
        Input taken = input;
        input = null;
        return taken;
    }

    String fill(Prompt prompt) {
        return prompt.variantFor(turn.turns()).fill(this::displayText);
    }

    /** Returns the caption chosen at the first answered choice, or an empty string. */
    String firstChoice() {
        return script.questions()
                .filter(question -> question.kind() instanceof ChoiceSlot && hasAnswer(question.slot()))
                .map(question -> answer(question.slot()).text())
                .findFirst()
                .orElse("");
    }

    /** Fills a template without truncating values, for use in tickets. */
    String fillWhole(Template template) {
        return template.fill(name -> answer(name).text()).strip();
    }

    /** Returns a variable's display text. Truncates the resident's input, but not system values. */
    private String displayText(String name) {
        // Conditions still compare the office's full name.
        String spoken = name.equals("ticket.office")
                ? answerOrNothing("ticket.spoken_office").text()
                : "";
        String text = spoken.isEmpty() ? answer(name).text() : spoken;
        boolean said = name.equals("request") || name.equals("note");
        int longest = script.question(name)
                .map(question -> question.kind().longest())
                .orElse(said ? MAX_ECHO_LENGTH : Integer.MAX_VALUE);
        return Excerpt.of(text, longest);
    }

    static String partialKey(String slot) {
        return "#coarse-" + slot;
    }
}
