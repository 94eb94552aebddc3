package org.bandeng.dialog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.DigressionPolicy.Fact;
import org.bandeng.dialog.DigressionPolicy.Fit;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotMatch;
import org.jspecify.annotations.Nullable;

/** Runs one turn on the dialog stack. Decides which script takes the input and which continues when one ends. */
final class DialogStackRunner {

    /** More script switches than this in one turn count as an endless loop. */
    private static final int MAX_SCRIPTS = 50;

    private static final int MAX_QUEUED = 3;

    /** A shorter opening, such as 太臭了, names no subject. */
    private static final int SHORTEST_REPORT = 4;

    /** Holds the open report, a full queue and the request that did not fit into it. */
    private static final int MAX_DRAFTS = MAX_QUEUED + 2;

    private static final int MAX_DEPTH = 6;

    /** Once a report has so many clauses, further details count as failed answers. The question then comes to an end. */
    private static final int MAX_DETAILS = 4;

    private static final Pattern BY_THE_WAY =
            Pattern.compile("对了|还有(?!没)|另外|顺便|顺带|再(?:报|说|反映|问)一|还要(?:报|反映|说)|还想(?:报|反映|问)|也(?:被|坏|不|没|在|漏|堵|停|掉|断)");

    /** Matches a "never mind" reply to a clarifying question. */
    private static final Pattern NEVER_MIND = Pattern.compile("^(?:没事|没什么事?|没啥事?|发错|按错|点错)(?:了|儿|的)?(?:$|[\\s，,。！!])");

    /** Marks a change of subject, even if the message contains a possible answer. */
    private static final Pattern SUBJECT_CHANGE = Pattern.compile("^(对了|还有件|还有一|另外|顺便|顺带)|先(?:说|报|讲)");

    private final Scripts scripts;
    private final Variables variables;
    private final int turns;
    private final List<DialogFrame> stack;
    private final List<Input.Words> queued;
    private final List<ConversationState.Draft> paused;
    private final List<String> replies = new ArrayList<>();
    private final List<EngineResult.Note> notes = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Map<String, String> choices = Map.of();
    private @Nullable DialogAction action;

    DialogStackRunner(Scripts scripts, ConversationState state, Variables variables, boolean newTurn) {
        this.scripts = scripts;
        this.variables = variables;
        this.turns = newTurn ? state.turns() + 1 : state.turns();
        this.stack = new ArrayList<>(state.stack());
        this.queued = new ArrayList<>(state.queued());
        this.paused = new ArrayList<>(state.paused());
    }

    EngineResult result() {
        return new EngineResult(
                new ConversationState(stack, queued, paused, turns), replies, choices, action, notes, steps);
    }

    // Input handling.

    void handle(Input input) {
        if (input instanceof Input.Words words) {
            handleWords(words);
        } else if (input instanceof Input.Event event) {
            handleEvent(event);
        } else if (input instanceof Input.Outcome outcome) {
            handleOutcome(outcome);
        } else if (input instanceof Input.Silence silence) {
            handleSilence(silence.last());
        } else if (stack.isEmpty()) {
            handleEvent(Input.Event.of(input instanceof Input.Picture ? "stray-picture" : "unsupported"));
        } else {
            run(input);
        }
    }

    /** Repeats the waiting question. Drops fallback dialogs first, because a later message was understood. */
    void repeat() {
        while (!stack.isEmpty()
                && scripts.of(stack.get(stack.size() - 1))
                        .filter(Script::isFallback)
                        .isPresent()) {
            stack.remove(stack.size() - 1);
        }
        if (!stack.isEmpty()) {
            run(null);
        }
    }

    private void handleEvent(Input.Event event) {
        Optional<Script> answering = event.name().startsWith("#")
                ? scripts.named(event.name().substring(1))
                : scripts.forEvent(event.name());
        answering.ifPresent(script -> {
            DialogFrame begun = begin(script, false, event.words(), event.known());
            stack.add(event.offered().isEmpty() ? begun : begun.withOffered(event.offered()));
            run(null);
        });
    }

    private void handleOutcome(Input.Outcome outcome) {
        DialogFrame top = top();
        if (top != null) {
            Map<String, Answer> values = new HashMap<>();
            outcome.values().forEach((name, value) -> values.put(name, Answer.of(value)));
            DialogFrame known = top.with(values);
            replaceTop(outcome.offered().isEmpty() ? known : known.withOffered(outcome.offered()));
            run(null);
        }
    }

    /** Drops dialogs whose script was deleted. Moves the top dialog to the current revision if its own is unavailable. */
    private void migrateRevisions() {
        dropDeletedScripts();
        DialogFrame top = top();
        if (top != null && !scripts.has(top)) {
            scripts.of(top).ifPresent(script -> replaceTop(top.migratedTo(script)));
        }
    }

    private void handleWords(Input.Words words) {
        migrateRevisions();
        Optional<Script> command = scripts.startedBy(words.text());
        if (isAlarm(words)) {
            // No other question follows an emergency. 继续 resumes the paused dialog.
            pause();
            handleEvent(new Input.Event(
                    "emergency", words, Map.of("alarm", words.analysis().alarm()), List.of()));
        } else if (command.isPresent() && (command.get().head().interrupts() || stack.isEmpty())) {
            note("→ " + command.get().name(), "“" + words.text() + "”");
            start(command.get(), words);
        } else if (!handleNavigation(words)) {
            DialogFrame top = top();
            Script script = top == null ? null : scripts.of(top).orElse(null);
            if (top == null || script == null) {
                startNewRequest(words);
            } else if (script.isFallback() && command.isPresent()) {
                stack.remove(stack.size() - 1);
                start(command.get(), words);
            } else {
                handleInDialog(words, script, top);
            }
        }
    }

    private boolean isAlarm(Input.Words words) {
        return !words.analysis().alarm().isEmpty()
                && scripts.forEvent("emergency").isPresent()
                && stack.stream().noneMatch(state -> state.answers().containsKey("alarm"));
    }

    /** Handles cancel, back, restart and resume. Returns whether it handled the message. */
    private boolean handleNavigation(Input.Words words) {
        DialogFrame top = top();
        if (scripts.standardReplies().isCommand("cancel", words.text()) && !isAtOptionalQuestion(top)) {
            handleEvent(Input.Event.of("cancel"));
            return true;
        }
        if (scripts.standardReplies().isCommand("resume", words.text())
                && (top == null || !acceptsAsAnswer(top, words))) {
            resume();
            return true;
        }
        if (top == null) {
            return false;
        }
        if (scripts.standardReplies().isCommand("back", words.text())) {
            back(top);
            return true;
        }
        if (scripts.standardReplies().isCommand("restart", words.text())) {
            restart(top);
            return true;
        }
        return false;
    }

    /** Whether the waiting question is optional. 算了 then skips that question and does not cancel the dialog. */
    private boolean isAtOptionalQuestion(@Nullable DialogFrame top) {
        Script script = top == null ? null : scripts.of(top).orElse(null);
        return top != null && script != null && top.at() < script.steps().size() && isOptional(script, top);
    }

    /** Whether the waiting question accepts the message as its answer. */
    private boolean acceptsAsAnswer(DialogFrame top, Input.Words words) {
        return matchAt(top, words) instanceof SlotMatch.Filled;
    }

    /** Whether the message answers the waiting question, rather than being stored as a note. */
    boolean isPlainAnswer(Input.Words words) {
        DialogFrame top = top();
        return top != null
                && matchAt(top, words) instanceof SlotMatch.Filled filled
                && (!isWeak(filled) || filled.note().isEmpty());
    }

    private @Nullable SlotMatch matchAt(DialogFrame top, Input.Words words) {
        Script script = scripts.of(top).orElse(null);
        if (script == null || top.at() >= script.steps().size()) {
            return null;
        }
        return script.steps().get(top.at()) instanceof Step.Ask ask
                ? new ScriptRunner(this, script, top, null, true).match(ask.question(), words)
                : null;
    }

    private void handleInDialog(Input.Words words, Script script, DialogFrame top) {
        if (script.isFallback()
                && NEVER_MIND.matcher(words.text()).find()
                && scriptForIntent(words).filter(Script::opensTicket).isEmpty()) {
            handleEvent(Input.Event.of("cancel"));
            return;
        }
        Optional<String> right = CorrectionParser.parse(words.text());
        SlotMatch match = matchAt(top, words);
        boolean strong = match instanceof SlotMatch.Filled filled && !isWeak(filled);
        boolean clear = right.isPresent()
                && (namesOptionOfAnsweredChoice(script, top, right.get())
                        // 不对 是西门 does not only say no to a neighbour's ticket.
                        || words.analysis().place().isClear() && !asksForPlace(script, top) && script.opensTicket());
        if (right.isPresent() && (clear || !strong) && match != null) {
            if (handleCorrection(words, right.get(), script, top)) {
                return;
            }
            if (matchAt(top, words.withText(right.get())) instanceof SlotMatch.Filled filled && !isWeak(filled)) {
                run(words.withText(right.get()));
                return;
            }
        }
        answerOrDigress(words, script, top, fitOf(match));
    }

    private void answerOrDigress(Input.Words words, Script script, DialogFrame top, Fit fit) {
        Optional<Script> other = scriptForIntent(words)
                .filter(Script::opensTicket)
                .filter(request -> isDifferentRequest(request, script));
        Predicate<Fact> holds = fact -> switch (fact) {
            case INTERRUPTION -> isInterruptingIntent(words);
            case OTHER_REQUEST -> other.isPresent();
            case SPECIFIC_REQUEST ->
                other.isPresent() && !other.get().head().about().isEmpty();
            case WHOLE_REPORT -> other.isPresent() && isWholeReport(words, other.get(), script, top);
            case ADDRESS_FIRST -> PlaceSlot.beginsWithAddress(words.text());
            case HOME -> script.head().events().contains("address");
            case SUBJECT_CHANGE -> SUBJECT_CHANGE.matcher(words.text()).find();
            case BY_THE_WAY -> BY_THE_WAY.matcher(words.text()).find();
            case REPORT -> script.opensTicket() || script.isFallback();
            case FALLBACK -> script.isFallback();
            case SUBJECT_UNKNOWN -> isSubjectUnknown(script, top);
            case OPTIONAL -> isOptional(script, top);
        };
        switch (DigressionPolicy.decide(fit, holds)) {
            case ANSWER -> {
                Answer building = partialPlace(script, top);
                if (holds.test(Fact.HOME) && building != null && fit == Fit.WEAK && PlaceSlot.isRemark(words.text())) {
                    // 有个事想反映 is no part of an address.
                    replaceTop(top.with(script.nameOf(top.at()), building));
                    run(null);
                    return;
                }
                boolean detail = isDetail(words, script, top, fit);
                if (script.opensTicket()
                        && !top.opening().text().contains(words.text())
                        && (detail || addsToReport(words, script, top))) {
                    replaceTop(
                            top.withOpening(top.opening().withText(top.opening().text() + "，" + words.text())));
                    if (detail) {
                        // A detail is no failed attempt to answer.
                        say(phrase("detail-noted", Map.of()));
                        run(null);
                        return;
                    }
                }
                run(words);
            }
            case BOTH -> {
                queued.add(0, words);
                run(words);
            }
            case INTERRUPT -> handleInterruptingIntent(words, script, top);
            case QUEUE -> queueRequest(words, other.orElseThrow());
            case REPLACE -> {
                stack.remove(stack.size() - 1);
                start(
                        other.orElseThrow(),
                        holds.test(Fact.HOME)
                                ? atPartialPlace(words, script, top)
                                : words.withText((top.opening().text() + " " + words.text()).strip()));
            }
            case SKIP -> {
                queued.add(0, words);
                replaceTop(skipped(script, top));
                run(null);
            }
        }
    }

    /** Returns the building or compound that the waiting question already knows; null if there is none. */
    private static @Nullable Answer partialPlace(Script script, DialogFrame state) {
        return asksForPlace(script, state)
                ? state.answers().get(ScriptRunner.partialKey(script.nameOf(state.at())))
                : null;
    }

    /** Gives a report without a place the building that the resident has just named: 我是8号楼的, then 楼道灯坏了. */
    private static Input.Words atPartialPlace(Input.Words words, Script script, DialogFrame state) {
        Answer building = partialPlace(script, state);
        if (building == null || words.analysis().place().named()) {
            return words;
        }
        PlaceMatch place = new PlaceMatch(List.of(new Candidate(building.value(), building.text())), false, true);
        return new Input.Words(words.text(), words.tapped(), words.analysis().withPlace(place));
    }

    /** Whether the message goes on describing the problem instead of answering the question: 邻居家有电. */
    private static boolean isDetail(Input.Words words, Script script, DialogFrame state, Fit fit) {
        return !state.opening().text().isEmpty()
                && state.opening().text().chars().filter(sign -> sign == '，').count() < MAX_DETAILS
                && (asksForPlace(script, state)
                        ? fit != Fit.STRONG && partialPlace(script, state) == null && PlaceSlot.isRemark(words.text())
                        : fit == Fit.NONE)
                && words.analysis().script().equals(script.name())
                && !words.analysis().place().named();
    }

    /** Whether the answer about the place says more than the place: 12号楼旁边化粪池冒了. */
    private static boolean addsToReport(Input.Words words, Script script, DialogFrame state) {
        return asksForPlace(script, state)
                && !state.opening().text().isEmpty()
                && (words.analysis().place().isOne()
                        ? AnswerPatterns.saysMoreThan(
                                words.text(), words.analysis().place().one().name())
                        : PlaceSlot.isDetail(words.text()));
    }

    private static boolean asksForPlace(Script script, DialogFrame state) {
        return state.at() < script.steps().size()
                && script.steps().get(state.at()) instanceof Step.Ask ask
                && ask.question().kind() instanceof PlaceSlot;
    }

    /** A text that names the open dialog's subject goes on with it. In an emergency, every place is taken at once. */
    private static boolean isWholeReport(Input.Words words, Script other, Script script, DialogFrame state) {
        if (script.head().events().contains("address")) {
            return true;
        }
        // An address is often followed by a consequence: 3号楼1单元墙皮都泡掉了.
        if (PlaceSlot.beginsWithBuilding(words.text())
                && (other.head().about().stream().noneMatch(words.text()::contains)
                        || state.opening().text().length() < SHORTEST_REPORT)) {
            return false;
        }
        return asksForPlace(script, state)
                && !script.head().events().contains("emergency")
                && !isSubjectUnknown(script, state)
                && script.head().about().stream().noneMatch(words.text()::contains)
                && PlaceSlot.isStatement(words.text());
    }

    private static Fit fitOf(@Nullable SlotMatch match) {
        if (match instanceof SlotMatch.Filled filled) {
            return isWeak(filled) ? Fit.WEAK : Fit.STRONG;
        }
        if (match == null) {
            return Fit.NO_QUESTION;
        }
        return match == SlotMatch.NONE ? Fit.NONE : Fit.PARTIAL;
    }

    /** Whether the subject of the dialog is still unknown, so that the next message may be about anything. */
    static boolean isSubjectUnknown(Script script, DialogFrame state) {
        String opening = state.opening().text();
        return script.isFallback()
                || script.opensTicket() && !opening.isBlank() && AnswerPatterns.isVague(opening, script);
    }

    /** Whether the message's intent is a script that may interrupt any dialog: reach staff, check the status or cancel. */
    private boolean isInterruptingIntent(Input.Words words) {
        return scriptForIntent(words)
                .filter(script -> script.head().interrupts())
                .isPresent();
    }

    private void handleInterruptingIntent(Input.Words words, Script script, DialogFrame top) {
        Script wanted = scriptForIntent(words).orElseThrow();
        if (wanted.head().events().contains("cancel") && isOptional(script, top)) {
            replaceTop(skipped(script, top));
            run(null);
        } else {
            note("→ " + wanted.name(), "“" + words.text() + "”");
            start(wanted, words);
        }
    }

    /** Whether the text is just the name of an option of a choice that is already answered. */
    private static boolean namesOptionOfAnsweredChoice(Script script, DialogFrame state, String words) {
        return script.questions()
                .filter(question -> state.answers().containsKey(question.slot()))
                .anyMatch(question -> question.kind() instanceof ChoiceSlot choice && choice.isOptionName(words));
    }

    private static boolean isOptional(Script script, DialogFrame state) {
        return script.steps().get(state.at()) instanceof Step.Ask ask
                && ask.question().optional();
    }

    /** Returns the frame with the waiting question skipped. */
    private static DialogFrame skipped(Script script, DialogFrame state) {
        return script.steps().get(state.at()) instanceof Step.Ask ask
                ? state.with(ask.question().slot(), Answer.NOTHING).withAnsweredStep(state.at())
                : state;
    }

    /** Whether the slot would accept any text, so that the message may also mean something else. */
    private static boolean isWeak(SlotMatch.Filled filled) {
        return filled.why().equals("原话") || !filled.note().isEmpty();
    }

    private boolean isDifferentRequest(Script requested, Script present) {
        return !requested.name().equals(present.name())
                && stack.stream().noneMatch(state -> state.dialog().equals(requested.name()) || isComplaint(state));
    }

    /** Whether the resident is explaining a low rating. 还是不亮 and 还有味道 are then not new reports. */
    private static boolean isComplaint(DialogFrame state) {
        Answer low = state.answers().get("low");

        return low != null && low.value().equals("true");
    }

    private void queueRequest(Input.Words words, Script other) {
        if (!queued.contains(words)) {
            queued.add(words);
        }
        if (queued.size() > MAX_QUEUED) {
            // A person sorts out so many requests. All of them are kept as drafts.
            giveUp();
            return;
        }
        note("另一件事：" + other.name(), "“" + words.text() + "”");
        say(phrase("aside-noted", Map.of("title", other.title(), "words", words.text())));
        run(null);
    }

    private boolean handleCorrection(Input.Words words, String right, Script script, DialogFrame top) {
        if (right.isEmpty()) {
            if (top.answered().isEmpty()) {
                return false;
            }
            back(top);
            return true;
        }
        Optional<DialogFrame> better = applyCorrection(script, top, words.withText(right));
        better.ifPresent(state -> {
            replaceTop(state);
            // An incomplete place reopens its question, which then reads these words.
            boolean reopened = state.answers().size() < top.answers().size();
            run(reopened ? words : null, true);
        });
        return better.isPresent();
    }

    /**
     * Applies a correction to the answers and rewinds the frame. If the new place is incomplete, moves to the place question
     * instead. Returns empty if nothing changes.
     */
    Optional<DialogFrame> applyCorrection(Script script, DialogFrame state, Input.Words words) {
        Input.Words right = words.withText(CorrectionParser.parse(words.text()).orElse(words.text()));
        DialogFrame changed = state;
        List<String> said = new ArrayList<>();
        for (Question question : script.questions().toList()) {
            Answer before = changed.answers().get(question.slot());
            // A stored rating cannot change, so the bot must not say that it did.
            if (before == null
                    || question.kind().name().equals("rating") && script.indexOf(question.slot()) < state.undoLimit()) {
                continue;
            }
            PlaceMatch place = right.analysis().place();
            if (question.kind() instanceof PlaceSlot && !place.places().isEmpty() && !place.isClear()) {
                return Optional.of(state.without(question.slot(), ScriptRunner.partialKey(question.slot()))
                        .at(script.indexOf(question.slot())));
            }
            Answer now = question.kind().extractMentioned(right).orElse(before);
            if (!now.value().equals(before.value()) || !now.text().equals(before.text())) {
                changed = changed.with(question.slot(), now);
                said.add(phrase("changed", Map.of("label", question.label(), "value", now.text())));
                note(question.slot() + " = " + now, EngineResult.Note.CORRECTED);
            }
        }
        if (said.isEmpty()) {
            return Optional.empty();
        }
        say(String.join("", said));
        return Optional.of(changed.rewound());
    }

    private void startNewRequest(Input.Words words) {
        Optional<Script> requested = scriptForIntent(words);
        requested.ifPresent(script -> note("→ " + script.name(), "“" + words.text() + "”"));
        Optional<Script> script = requested.or(() -> scripts.forEvent("not-understood"));
        script.ifPresent(each -> start(each, words));
    }

    private Optional<Script> scriptForIntent(Input.Words words) {
        return scripts.named(words.analysis().script());
    }

    /** Starts a script with the resident's message. */
    void start(Script script, Input.Words words) {
        if (stack.size() >= MAX_DEPTH) {
            stack.remove(stack.size() - 1);
        }
        boolean draft = script.opensTicket()
                && paused.stream().anyMatch(each -> each.dialog().equals(script.name()));
        if (draft) {
            say(phrase("draft-kept", Map.of("title", script.title())));
        }
        stack.add(begin(script, false, withoutRequestsElsewhere(words), Map.of()));
        queueFurtherRequests(words);
        run(null);
    }

    /** A request about another place gets its own ticket. The first ticket's assignee may have no right to read it. */
    private Input.Words withoutRequestsElsewhere(Input.Words words) {
        String rest = words.text();
        for (Input.Words other : requestsToQueue(words)) {
            if (!other.analysis()
                    .place()
                    .places()
                    .equals(words.analysis().place().places())) {
                for (String clause : other.text().split("，", -1)) {
                    // An earlier occurrence of a short clause may belong to the first request.
                    rest = rest.replaceFirst("(?s)^(.*[^，,；;。\\s])[，,；;。\\s]*" + Pattern.quote(clause), "$1");
                }
            }
        }
        return new Input.Words(rest, words.tapped(), words.analysis());
    }

    private List<Input.Words> requestsToQueue(Input.Words words) {
        return words.analysis().further().stream()
                .filter(each -> scriptForIntent(each).isPresent())
                .limit(Math.max(0, MAX_QUEUED - queued.size()))
                .toList();
    }

    /** Queues the other requests of the same message. */
    private void queueFurtherRequests(Input.Words words) {
        List<Input.Words> further = requestsToQueue(words);
        queued.addAll(further);
        if (!further.isEmpty()) {
            String titles = further.stream()
                    .flatMap(each -> scriptForIntent(each).stream())
                    .map(Script::title)
                    .collect(Collectors.joining("、"));
            note("另外的事：" + titles, "“" + words.text() + "”");
            say(phrase("further-noted", Map.of("titles", titles)));
        }
    }

    private DialogFrame begin(Script script, boolean called, Input.Words words, Map<String, String> known) {
        Map<String, Answer> answers = new HashMap<>();
        known.forEach((name, value) -> answers.put(name, Answer.of(value)));
        return fillMentionedSlots(script, DialogFrame.begin(script, called, words, answers), words, "");
    }

    /** Fills the other empty slots with values that the message mentions. */
    DialogFrame fillMentionedSlots(Script script, DialogFrame state, Input.Words words, String asked) {
        DialogFrame told = state;
        for (Question question : script.questions().toList()) {
            if (!question.slot().equals(asked) && !told.answers().containsKey(question.slot())) {
                Optional<Answer> answer =
                        question.kind().extractMentioned(question.isAsked() ? words : withoutUnitRequired(words));
                if (answer.isPresent()) {
                    told = told.with(question.slot(), answer.get());
                    note(question.slot() + " = " + answer.get(), "话里提到");
                }
            }
        }
        return told;
    }

    /** Treats a building as a complete place, because the resident will not be asked for the unit. */
    private static Input.Words withoutUnitRequired(Input.Words words) {
        MessageAnalysis reading = words.analysis();
        return new Input.Words(
                words.text(), words.tapped(), reading.withPlace(reading.place().outdoors()));
    }

    private void back(DialogFrame top) {
        if (top.answered().isEmpty()) {
            say(phrase(top.undoLimit() == 0 ? "nothing-back" : "cannot-undo", Map.of()));
            run(null);
            return;
        }
        DialogFrame there = top.back();
        Script script = scripts.of(there).orElseThrow();
        Step step = script.steps().get(there.at());
        note(script.nameOf(there.at()) + " = ?", EngineResult.Note.CORRECTED);
        if (step instanceof Step.Ask ask) {
            say(phrase("once-more", Map.of("label", ask.question().label())));
            replaceTop(there.without(
                    ask.question().slot(),
                    ScriptRunner.partialKey(ask.question().slot()),
                    "#changing"));
        } else {
            replaceTop(there);
        }
        run(null);
    }

    private void restart(DialogFrame top) {
        if (top.undoLimit() > 0) {
            say(phrase("cannot-undo", Map.of()));
        } else {
            say(phrase("start-over", Map.of()));
            replaceTop(top.restarted());
        }
        run(null);
    }

    private void resume() {
        if (paused.isEmpty()) {
            say(phrase("nothing-to-resume", Map.of()));
            run(null);
            return;
        }
        ConversationState.Draft draft = paused.remove(paused.size() - 1);
        stack.addAll(draft.stack());
        String title = scripts.named(draft.dialog()).map(Script::title).orElse("");
        say(phrase("resumed", Map.of("title", title)));
        run(null);
    }

    private void handleSilence(boolean last) {
        DialogFrame top = top();
        Script script = top == null ? null : scripts.of(top).orElse(null);
        if (top == null || script == null || top.at() >= script.steps().size()) {
            return;
        }
        Step step = script.steps().get(top.at());
        if (isOptional(script, top)) {
            replaceTop(skipped(script, top));
            run(null);
            // A silent resident needs no closing message.
            if (stack.isEmpty() && action == null) {
                replies.clear();
            }
        } else if (last && step instanceof Step.Confirm) {
            replaceTop(top.at(top.at() + 1));
            run(null);
        } else if (last) {
            pause();
        } else if (stack.stream().anyMatch(this::opensTicket)) {
            say(phrase("reminder", Map.of("title", titleOf(stack.get(0)))));
            run(null);
        }
    }

    // Running.

    private void run(@Nullable Input input) {
        run(input, false);
    }

    /** Runs the top script until the conversation waits for the resident or for an action. */
    private void run(@Nullable Input input, boolean quiet) {
        Input next = input;
        boolean hushed = quiet;
        for (int run = 0; ; run++) {
            DialogFrame top = top();
            if (top == null) {
                if (!startQueued()) {
                    return;
                }
                continue;
            }
            if (run == MAX_SCRIPTS) {
                throw new IllegalStateException("Script \"%s\" goes round in circles".formatted(top.dialog()));
            }
            Optional<Script> script = scripts.of(top);
            if (script.isEmpty()) {
                stack.remove(stack.size() - 1);
                say(phrase("forgotten", Map.of()));
                continue;
            }
            DialogFrame present = top.revision().equals(script.get().revision()) ? top : top.migratedTo(script.get());
            ScriptRunner runner = new ScriptRunner(this, script.get(), present, next, hushed);
            next = null;
            hushed = false;
            if (handleFlow(runner, runner.run())) {
                return;
            }
        }
    }

    /** Handles the end of a script run. Returns true if the conversation now waits. */
    private boolean handleFlow(ScriptRunner runner, Step.Flow flow) {
        replaceTop(runner.state());
        switch (flow) {
            case WAIT -> choices = runner.choices();
            case EFFECT -> action = runner.effect();
            case GIVE_UP -> giveUp();
            case CALL -> call(runner);
            case GO_TO -> goTo(runner);
            default -> end(runner);
        }
        return flow == Step.Flow.WAIT || flow == Step.Flow.EFFECT || flow == Step.Flow.GIVE_UP;
    }

    private void call(ScriptRunner runner) {
        Script script = scripts.target(runner.target()).orElseThrow();
        Map<String, Answer> known = new HashMap<>(runner.state().answers());
        known.keySet().removeIf(name -> name.startsWith("#"));
        stack.add(begin(script, true, runner.state().opening(), Map.of()).with(known));
    }

    private void goTo(ScriptRunner runner) {
        Script script = scripts.target(runner.target()).orElseThrow();
        DialogFrame from = runner.state();
        Map<String, Answer> given = new HashMap<>(from.answers());
        given.keySet().removeIf(name -> Variable.of(name).isEmpty());
        replaceTop(begin(script, from.called(), from.opening(), Map.of())
                .with(given)
                .withJumpCount(from.jumps() + 1));
    }

    private void end(ScriptRunner runner) {
        DialogFrame ended = stack.remove(stack.size() - 1);
        DialogFrame under = top();
        if (ended.called() && under != null) {
            Map<String, Answer> theirs = new HashMap<>(ended.answers());
            theirs.keySet().removeIf(name -> name.startsWith("#"));
            replaceTop(under.with(theirs));
        }
        // Drop the fallback dialog, because a later message was understood.
        if (under != null
                && !ended.called()
                && scripts.of(under).filter(Script::isFallback).isPresent()) {
            stack.remove(stack.size() - 1);
        }
        if (runner.hasAnswer(ScriptRunner.RESUMES) && stack.isEmpty() && !paused.isEmpty()) {
            ConversationState.Draft draft = paused.remove(paused.size() - 1);
            stack.addAll(draft.stack());
        }
    }

    private boolean startQueued() {
        if (queued.isEmpty()) {
            return false;
        }
        Input.Words words = queued.remove(0);
        Optional<Script> script = scriptForIntent(words);
        script.ifPresent(each -> {
            say(phrase("aside-next", Map.of("words", words.text(), "title", each.title())));
            stack.add(begin(each, false, withoutRequestsElsewhere(words), Map.of()));
            queueFurtherRequests(words);
        });
        return script.isPresent() || startQueued();
    }

    /** Hands over to staff after repeated misunderstandings and pauses the open dialogs. */
    private void giveUp() {
        say(phrase("give-up", Map.of()));
        action = new DialogAction.HandOver();
        pause();
    }

    /** Saves the open and queued reports as drafts, then clears the stack and the queue. */
    private void pause() {
        // Older drafts stay in front, so they are dropped first.
        int older = paused.size();
        if (stack.stream().anyMatch(this::opensTicket)) {
            paused.add(new ConversationState.Draft(stack));
        }
        for (Input.Words words : queued) {
            scriptForIntent(words)
                    .ifPresent(script -> paused.add(
                            older, new ConversationState.Draft(List.of(begin(script, false, words, Map.of())))));
        }
        while (paused.size() > MAX_DRAFTS) {
            paused.remove(0);
        }
        queued.clear();
        stack.clear();
    }

    /** Pauses all dialogs except the running one. */
    void pauseOthers() {
        DialogFrame running = stack.remove(stack.size() - 1);
        pause();
        stack.add(running);
    }

    /** Cancels the dialog that the running script interrupted. If there is none, discards the latest draft. */
    Cancelled cancelOther() {
        DialogFrame running = stack.remove(stack.size() - 1);
        String title = "";
        boolean report = false;
        while (!stack.isEmpty()) {
            DialogFrame ended = stack.remove(stack.size() - 1);
            title = titleOf(ended);
            report |= opensTicket(ended);
            if (!ended.called()) {
                break;
            }
        }
        if (title.isEmpty() && !paused.isEmpty()) {
            title = titleOf(paused.remove(paused.size() - 1).stack().get(0));
            report = true;
        }
        stack.add(running);
        return new Cancelled(title, report);
    }

    /**
     * A cancelled dialog.
     *
     * @param title the script title, or empty if no dialog was open
     * @param opensTicket whether the dialog would have opened a ticket
     */
    record Cancelled(String title, boolean opensTicket) {}

    private boolean opensTicket(DialogFrame state) {
        return scripts.named(state.dialog()).filter(Script::opensTicket).isPresent();
    }

    private String titleOf(DialogFrame state) {
        return scripts.named(state.dialog()).map(Script::title).orElse("");
    }

    /** Pops dialogs whose script no longer exists. */
    private void dropDeletedScripts() {
        while (!stack.isEmpty() && scripts.of(stack.get(stack.size() - 1)).isEmpty()) {
            stack.remove(stack.size() - 1);
        }
    }

    // Used by ScriptRunner.

    int turns() {
        return turns - 1;
    }

    @Nullable Candidate home() {
        return variables.home();
    }

    String variable(String name) {
        return variables.values().getOrDefault(name, "");
    }

    String phrase(String name, Map<String, String> values) {
        return scripts.standardReplies().render(name, values);
    }

    String phrase(String name, int time, Map<String, String> values) {
        return scripts.standardReplies().render(name, time, values);
    }

    void say(String text) {
        if (!text.isBlank()) {
            replies.add(text);
        }
    }

    void note(String what, String why) {
        notes.add(new EngineResult.Note(what, why));
    }

    void recordStep(Script script, int step) {
        steps.add(script.name() + ":" + step);
    }

    private @Nullable DialogFrame top() {
        return stack.isEmpty() ? null : stack.get(stack.size() - 1);
    }

    private void replaceTop(DialogFrame state) {
        stack.set(stack.size() - 1, state);
    }
}
