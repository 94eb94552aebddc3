package org.bandeng.dialog;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.ImageSlot;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.dialog.slot.TextSlot;
import org.jspecify.annotations.Nullable;

/** Runs one script from one input until it waits or ends. */
final class ScriptRunner {

    /** More steps than any sensible script takes in one turn. */
    static final int MAX_STEPS = 500;

    /** If a script ends with this variable set, the latest paused dialog resumes. */
    static final String RESUMES = "#resumes";

    private static final String CHANGING = "#changing";

    /** Set while the offered candidates are places rather than tickets. */
    private static final String PLACES_OFFERED = "#places-offered";

    private static final Pattern TIME = Pattern.compile("[0-9]{4}-([0-9]{2})-([0-9]{2})T([0-9]{2}:[0-9]{2}).*");

    private static final int TRIES_OF_OPTIONAL = 2;
    private static final int TRIES_BEFORE_A_PERSON = 3;
    private static final int TRIES_AT_ALL = 5;
    private static final int SHOWN = 60;

    /** The most places that a single digit can select. */
    private static final int MOST_PLACES = 9;

    private final DialogStackRunner stackRunner;
    private final Script script;
    private DialogFrame state;
    private @Nullable Input input;
    private boolean quiet;
    private @Nullable DialogAction action;
    private String target = "";
    private Map<String, String> choices = Map.of();

    /** @param quiet whether to suppress the messages before the waiting question, because they were already sent */
    ScriptRunner(
            DialogStackRunner stackRunner, Script script, DialogFrame state, @Nullable Input input, boolean quiet) {
        this.stackRunner = stackRunner;
        this.script = script;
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
            stackRunner.reached(script, state.at());
            flow = state.at() < script.steps().size()
                    ? script.steps().get(state.at()).runIn(this)
                    : Step.Flow.END;
        }
        return flow;
    }

    DialogFrame state() {
        return state;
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

    // Queries for the steps.

    boolean knows(String name) {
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
            return Answer.of(state.opening().reading().place().isClear());
        }
        String fact = stackRunner.fact(name);
        return name.equals("now") ? new Answer(fact, spokenTime(fact)) : Answer.of(fact);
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
        ValueType valueType = script.types().get(name);
        if (valueType == null) {
            valueType = Variable.of(name).map(Variable::type).orElse(ValueType.TEXT);
        }
        return valueType.of(answer(name).value());
    }

    int laps() {
        return state.laps();
    }

    DialogStackRunner.Cancelled cancelOther() {
        return stackRunner.cancelOther();
    }

    void handOver() {
        stackRunner.putByOthers();
    }

    // Operations for the steps.

    Step.Flow next() {
        return jump(state.at() + 1);
    }

    Step.Flow jump(int index) {
        state = state.at(index);
        return Step.Flow.CONTINUE;
    }

    void keep(String name, Answer answer) {
        state = state.with(name, answer);
    }

    void say(Prompt prompt) {
        if (!quiet) {
            stackRunner.say(fill(prompt));
        }
    }

    Step.Flow effect(DialogAction wanted) {
        action = wanted;
        state = state.at(state.at() + 1).done();
        return Step.Flow.EFFECT;
    }

    Step.Flow leaveFor(String dialog, Step.Flow flow) {
        target = dialog;
        return flow;
    }

    Step.Flow ask(Question question) {
        Input given = takeInput();
        if (given == null) {
            return beginAsking(question);
        }
        if (given instanceof Input.Picture picture && !(question.kind() instanceof ImageSlot)) {
            return keepPicture(picture, question);
        }
        return answered(question, given, matched(question, given));
    }

    /** Leaves a slot empty that has no prompt and that the resident did not mention. */
    Step.Flow leaveOpen(Question question) {
        keep(question.slot(), Answer.NOTHING);
        return next();
    }

    Step.Flow askAll(Step.AskAll all) {
        String done = "#asked-" + state.at();
        List<String> missing = all.slots().stream().filter(slot -> !knows(slot)).toList();
        if (missing.size() < 2 || knows(done)) {
            return next();
        }
        Input given = takeInput();
        if (given == null) {
            stackRunner.say(fill(all.text()));
            return Step.Flow.WAIT;
        }
        keep(done, Answer.NOTHING);
        if (given instanceof Input.Words words) {
            state = stackRunner.volunteer(script, state, words, "");
            Optional<Question> text = missing.stream()
                    .flatMap(slot -> script.question(slot).stream())
                    .filter(question -> question.kind() instanceof TextSlot)
                    .findFirst();
            text.ifPresent(question -> keep(question.slot(), Answer.of(words.text())));
        } else if (given instanceof Input.Picture picture) {
            addPicture(picture);
        }
        return next();
    }

    Step.Flow confirm(Step.Confirm confirm) {
        Input given = takeInput();
        if (given == null) {
            state = state.without(CHANGING);
            choices = tappable("confirm", Map.of("true", "是", "false", "不对"));
            return waitAfter(fill(confirm.text()));
        }
        if (given instanceof Input.Picture picture) {
            addPicture(picture);
            return waitAfter(stackRunner.phrase("picture-added", Map.of()) + "\n" + fill(confirm.text()));
        }
        if (!(given instanceof Input.Words words)) {
            return confirmMissed();
        }
        return knows(CHANGING) ? change(words) : judged(words);
    }

    private Step.Flow judged(Input.Words words) {
        String said = words.text();
        if (tapped(words, "confirm").equals("false")
                || AnswerPatterns.isNo(said)
                || AnswerPatterns.ordinal(said) == 2) {
            return askWhatToChange();
        }
        if (tapped(words, "confirm").equals("true")
                || AnswerPatterns.isYes(said)
                || AnswerPatterns.ordinal(said) == 1) {
            return next();
        }
        return corrected(words).orElseGet(this::confirmMissed);
    }

    private Step.Flow confirmMissed() {
        state = state.missed();
        if (state.tries() >= TRIES_AT_ALL) {
            return Step.Flow.GIVE_UP;
        }
        return waitAfter(withPerson(stackRunner.phrase("confirm-again", Map.of())));
    }

    private Step.Flow askWhatToChange() {
        List<Candidate> known = script.questions()
                .filter(question -> knows(question.slot()))
                .map(question -> new Candidate(question.slot(), question.label()))
                .toList();
        if (known.isEmpty()) {
            return startOver();
        }
        state = state.with(CHANGING, Answer.NOTHING).offering(known);
        return waitAfter(stackRunner.phrase("change-which", Map.of())
                + AnswerPatterns.numbered(known.stream().map(Candidate::name).toList()));
    }

    private Step.Flow change(Input.Words words) {
        Optional<Candidate> one = Offers.chosen(words.text(), state.offered());
        if (one.isPresent()) {
            String slot = one.get().value();
            state = state.without(CHANGING, slot, coarse(slot))
                    .offering(List.of())
                    .at(script.indexOf(slot));
            return Step.Flow.CONTINUE;
        }
        if (AnswerPatterns.isYes(words.text()) || AnswerPatterns.isNothing(words.text())) {
            state = state.without(CHANGING).offering(List.of());
            return next();
        }
        return corrected(words).orElseGet(this::confirmMissed);
    }

    Step.Flow startOver() {
        stackRunner.say(stackRunner.phrase("start-over", Map.of()));
        state = state.forgotten();
        return Step.Flow.CONTINUE;
    }

    /** Applies a correction. Returns empty if it changes nothing. */
    private Optional<Step.Flow> corrected(Input.Words words) {
        Optional<DialogFrame> better = stackRunner.corrected(script, state, words);
        better.ifPresent(right -> {
            boolean asksAgain = right.at() < state.at();
            state = right.without(CHANGING).offering(List.of());
            input = asksAgain && needsMore(right) ? words : null;
        });
        return better.map(right -> Step.Flow.CONTINUE);
    }

    private boolean needsMore(DialogFrame right) {
        return script.steps().get(right.at()) instanceof Step.Ask ask
                && !right.answers().containsKey(ask.question().slot());
    }

    // Asking questions and parsing answers.

    private Step.Flow beginAsking(Question question) {
        if (question.kind() instanceof PlaceSlot && !knows(PLACES_OFFERED)) {
            state = state.offering(List.of());
        }
        if (question.kind() instanceof PlaceSlot place
                && state.tries() == 0
                && state.offered().isEmpty()) {
            Optional<Step.Flow> known = knownPlace(question, place);
            if (known.isPresent()) {
                return known.get();
            }
        }
        return waitAfter(question, fill(question.text()));
    }

    /**
     * Uses the place of the opening message, even a partial one (3号楼 without a unit). If none was mentioned, uses the home
     * address where the slot allows it. Returns empty if neither applies.
     */
    private Optional<Step.Flow> knownPlace(Question question, PlaceSlot kind) {
        PlaceMatch match = state.opening().reading().place();
        if (!match.places().isEmpty() && !knows(coarse(question.slot()))) {
            return Optional.of(answered(question, state.opening(), matched(question, state.opening())));
        }
        Candidate home = stackRunner.home();
        if (kind.home() && home != null && !match.named()) {
            if (!quiet) {
                stackRunner.say(stackRunner.phrase("home-used", Map.of("place", home.name())));
            }
            keep(question.slot(), home.answer());
            return Optional.of(next());
        }
        // An unknown place, such as a nonexistent 18号楼, gets the retry prompt instead of the first question.
        return match.named() && match.places().isEmpty()
                ? Optional.of(missed(question, state.opening()))
                : Optional.empty();
    }

    private SlotMatch matched(Question question, Input given) {
        SlotType.Moment moment = moment(question);
        if (given instanceof Input.Words words) {
            String key = tapped(words, question.slot());
            String caption = question.kind().options(moment).get(key);
            if (caption != null) {
                return new SlotMatch.Filled(new Answer(key, caption), "点选");
            }
        }
        return question.kind().parse(given, moment);
    }

    /** Parses a message for the question without changing the state. */
    SlotMatch match(Question question, Input.Words words) {
        return matched(question, words);
    }

    private SlotType.Moment moment(Question question) {
        Answer coarse = state.answers().getOrDefault(coarse(question.slot()), Answer.NOTHING);
        return new SlotType.Moment(state.tries(), state.offered(), coarse, question.optional());
    }

    private Step.Flow answered(Question question, Input given, SlotMatch slotMatch) {
        if (slotMatch instanceof SlotMatch.Filled filled) {
            return learn(question, filled, given);
        }
        if (slotMatch instanceof SlotMatch.Several several) {
            List<Candidate> shown =
                    several.candidates().stream().limit(MOST_PLACES).toList();
            state = state.offering(shown).with(PLACES_OFFERED, Answer.NOTHING);
            return waitAfter(question, stackRunner.phrase("which-place", Map.of()) + offered());
        }
        if (slotMatch instanceof SlotMatch.Partial partial) {
            state = state.with(coarse(question.slot()), partial.candidate().answer())
                    .missed();
            return waitAfter(
                    question,
                    stackRunner.phrase(
                            partial.wide() ? "which-building" : "which-unit",
                            Map.of("place", partial.candidate().name())));
        }
        return slotMatch instanceof SlotMatch.Skipped ? skip(question) : missed(question, given);
    }

    private Step.Flow learn(Question question, SlotMatch.Filled filled, Input given) {
        stackRunner.note(question.slot() + " = " + filled.answer(), filled.why());
        keep(question.slot(), filled.answer());
        if (!filled.note().isEmpty()) {
            String before = answer("note").text();
            keep("note", Answer.of(before.isEmpty() ? filled.note() : before + "；" + filled.note()));
        }
        if (given instanceof Input.Words words) {
            state = stackRunner.volunteer(script, state, words, question.slot());
        }
        state = over();
        return next();
    }

    /** Marks the question as answered and clears its candidates. */
    private DialogFrame over() {
        return state.passed(state.at()).offering(List.of()).without(PLACES_OFFERED);
    }

    Step.Flow skip(Question question) {
        stackRunner.note(question.slot() + " = ∅", "不答");
        keep(question.slot(), Answer.NOTHING);
        state = over();
        return next();
    }

    private Step.Flow missed(Question question, Input given) {
        if (state.tries() >= TRIES_BEFORE_A_PERSON
                && given instanceof Input.Words words
                && AnswerPatterns.isYes(words.text())) {
            return Step.Flow.GIVE_UP;
        }
        if (given instanceof Input.Words words) {
            DialogFrame told = stackRunner.volunteer(script, state, words, question.slot());
            if (told.answers().size() > state.answers().size()) {
                // The message answers a later question, so it does not count as a failed answer.
                state = told;
                return waitAfter(question, fill(question.text()));
            }
        }
        stackRunner.note(question.slot() + " = ?", Result.Note.MISSED);
        state = state.missed();
        if (question.optional() && state.tries() > TRIES_OF_OPTIONAL) {
            return skip(question);
        }
        if (state.tries() >= TRIES_AT_ALL) {
            return Step.Flow.GIVE_UP;
        }
        int time = state.tries() - 1;
        String again = question.again().isEmpty()
                ? stackRunner.phrase(question.kind().again(), time, Map.of("label", question.label()))
                : fill(new Prompt(List.of(
                        question.again().get(Math.min(time, question.again().size() - 1)))));
        choices = tappable(question.slot(), question.kind().options(moment(question)));
        return waitAfter(withPerson(again));
    }

    private String withPerson(String said) {
        return state.tries() >= TRIES_BEFORE_A_PERSON
                ? said + "\n" + stackRunner.phrase("offer-person", Map.of())
                : said;
    }

    private Step.Flow waitAfter(Question question, String said) {
        Map<String, String> options = question.kind().options(moment(question));
        choices = tappable(question.slot(), options);
        boolean places = question.kind() instanceof PlaceSlot;
        if (places && !state.offered().isEmpty() && !said.contains("\n1. ")) {
            return waitAfter(stackRunner.phrase("which-place", Map.of()) + offered());
        }
        return waitAfter(
                question.kind().listed() ? said + AnswerPatterns.numbered(List.copyOf(options.values())) : said);
    }

    private Step.Flow waitAfter(String said) {
        stackRunner.say(said);
        return Step.Flow.WAIT;
    }

    private String offered() {
        return AnswerPatterns.numbered(
                state.offered().stream().map(Candidate::name).toList());
    }

    private Step.Flow keepPicture(Input.Picture picture, Question question) {
        addPicture(picture);
        stackRunner.say(stackRunner.phrase("picture-added", Map.of()));
        return waitAfter(question, fill(question.text()));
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

    private void addPicture(Input.Picture picture) {
        script.questions()
                .filter(question -> question.kind() instanceof ImageSlot)
                .findFirst()
                .ifPresent(question ->
                        keep(question.slot(), ImageSlot.more(answerOrNothing(question.slot()), picture.media())));
    }

    private Answer answerOrNothing(String slot) {
        return state.answers().getOrDefault(slot, Answer.NOTHING);
    }

    private Map<String, String> tappable(String slot, Map<String, String> options) {
        Map<String, String> ids = new LinkedHashMap<>();
        options.forEach((key, caption) -> ids.put("answer:" + slot + ":" + key, caption));
        return ids;
    }

    private static String tapped(Input.Words words, String slot) {
        String prefix = "answer:" + slot + ":";
        return words.tapped().startsWith(prefix) ? words.tapped().substring(prefix.length()) : "";
    }

    private @Nullable Input takeInput() {
        Input taken = input;
        input = null;
        return taken;
    }

    private String fill(Prompt prompt) {
        return prompt.at(stackRunner.turns()).fill(this::shown);
    }

    /** Returns the caption chosen at the first answered choice, or an empty string. */
    String firstChoice() {
        return script.questions()
                .filter(question -> question.kind() instanceof ChoiceSlot && knows(question.slot()))
                .map(question -> answer(question.slot()).text())
                .findFirst()
                .orElse("");
    }

    /** Fills a template without truncating values, for use in tickets. */
    String fillWhole(Template template) {
        return template.fill(name -> answer(name).text()).strip();
    }

    /** Returns a variable's display text. Truncates the resident's input, but not system values. */
    private String shown(String name) {
        String text = answer(name).text();
        boolean said = name.equals("request") || name.equals("note");
        int longest = script.question(name)
                .map(question -> question.kind().longest())
                .orElse(said ? SHOWN : Integer.MAX_VALUE);
        return text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    }

    static String coarse(String slot) {
        return "#coarse-" + slot;
    }
}
