package org.bandeng.dialog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one turn on the dialog stack. Decides which script takes the input and which continues when one ends. */
final class DialogStackRunner {

    /** More script switches than this in one turn count as an endless loop. */
    private static final int MAX_SCRIPTS = 50;

    private final Scripts scripts;
    private final TurnState turn;
    private final AnswerHandler answers;

    DialogStackRunner(Scripts scripts, ConversationState state, Variables variables, boolean newTurn) {
        this.scripts = scripts;
        this.turn = new TurnState(scripts, state, variables, newTurn);
        this.answers = new AnswerHandler(scripts, turn, this);
    }

    EngineResult result() {
        return turn.result();
    }

    // Input handling.

    void handle(Input input) {
        if (input instanceof Input.Words words) {
            handleWords(words);
        } else if (input instanceof Input.Command command) {
            turn.migrateRevisions();
            handleCommand(command.type(), command.words());
        } else if (input instanceof Input.Event event) {
            handleEvent(event);
        } else if (input instanceof Input.Outcome outcome) {
            handleOutcome(outcome);
        } else if (input instanceof Input.Silence silence) {
            handleSilence(silence.last());
        } else if (turn.top() == null) {
            handleEvent(Input.Event.of(input instanceof Input.Picture ? "stray-picture" : "unsupported"));
        } else {
            run(input);
        }
    }

    /** Repeats the waiting question. Drops fallback dialogs first, because a later message was understood. */
    void repeat() {
        turn.dropFallbacks();
        if (turn.top() != null) {
            run(null);
        }
    }

    private void handleEvent(Input.Event event) {
        Optional<Script> answering = event.name().startsWith("#")
                ? scripts.named(event.name().substring(1))
                : scripts.forEvent(event.name());
        answering.ifPresent(script -> {
            if (event.name().equals("emergency")) {
                // No other question follows an emergency. 继续 resumes the paused dialog.
                turn.pause();
            }
            DialogFrame begun = turn.begin(script, false, event.words(), event.known());
            turn.push(event.offered().isEmpty() ? begun : begun.withOffered(event.offered()));
            run(null);
        });
    }

    private void handleOutcome(Input.Outcome outcome) {
        DialogFrame top = turn.top();
        if (top != null) {
            Map<String, Answer> values = new HashMap<>();
            outcome.values().forEach((name, value) -> values.put(name, Answer.of(value)));
            DialogFrame known = values.isEmpty() ? afterFailure(top) : top.with(values);
            turn.replaceTop(outcome.offered().isEmpty() ? known : known.withOffered(outcome.offered()));
            run(null);
        }
    }

    /** A neighbour's ticket that has ended since the offer cannot be joined, so the report goes on as after a no. */
    private DialogFrame afterFailure(DialogFrame top) {
        int action = top.at() - 1;
        boolean joined = scripts.of(top)
                .filter(script -> action > 0 && action < script.steps().size())
                .filter(script -> script.steps().get(action) instanceof Step.Perform perform
                        && perform.action() == Step.Action.JOIN)
                .isPresent();
        return joined ? top.with("joins", Answer.of(false)).at(action - 1) : top;
    }

    /** The checker and turns that an earlier release stored give the engine words that no interpreter has read. */
    private void handleWords(Input.Words words) {
        turn.migrateRevisions();
        Optional<Script> command =
                scripts.startedBy(words.text()).filter(script -> script.head().interrupts() || turn.top() == null);
        if (!words.analysis().alarm().isEmpty()
                && turn.frames().stream().noneMatch(state -> state.answers().containsKey("alarm"))) {
            handleEvent(new Input.Event(
                    "emergency", words, Map.of("alarm", words.analysis().alarm()), List.of()));
        } else if (command.isPresent()) {
            request(words.withAnalysis(words.analysis().withScript(command.get().name())));
        } else {
            handleCommand(Input.Command.Type.ANSWER, words);
        }
    }

    private void handleCommand(Input.Command.Type type, Input.Words words) {
        if (type != Input.Command.Type.START && words.analysis().today()) {
            turn.replaceAll(DialogFrame::forToday);
        }
        DialogFrame top = turn.top();
        Script script = top == null ? null : scripts.of(top).orElse(null);
        if (type == Input.Command.Type.RESUME) {
            resume();
        } else if (top == null || script == null || type == Input.Command.Type.START) {
            request(words);
        } else {
            switch (type) {
                case REPLACE -> replace(words);
                case CORRECT -> answers.correct(words, script, top);
                case ADD_DETAIL -> answers.addDetail(words, script, top);
                case SKIP -> answers.skip(words, script, answers.keepUnfitAnswer(words, script, top));
                case REPEAT -> answers.evade(words, script, answers.keepUnfitAnswer(words, script, top));
                case SAFE_ANSWER -> new SafeAnswer(scripts, turn, this).take(words, script, top);
                case BACK -> answers.back(top);
                case RESTART -> answers.restart(top);
                default -> answers.answer(words, script, answers.keepUnfitAnswer(words, script, top));
            }
        }
    }

    /** Starts the script that the words' analysis names. A report waits until the open one is registered. */
    private void request(Input.Words words) {
        Script wanted = turn.scriptForIntent(words)
                .or(() -> scripts.forEvent("not-understood"))
                .orElse(null);
        DialogFrame top = turn.top();
        Script open = top == null ? null : scripts.of(top).orElse(null);
        if (wanted == null) {
            return;
        }
        boolean report = wanted.opensTicket()
                && !wanted.answersQuestions()
                && !wanted.head().interrupts();
        if (top == null || open == null) {
            startNoted(wanted, words);
        } else if (wanted.isFallback() && open.isFallback() && !AnswerHandler.wasAskedAgain(top)) {
            // People come to the point slowly. What is unclear a third time goes to staff as it is.
            turn.replaceTop(top.withOpening(
                    words.analysis().place().named()
                            ? AnswerHandler.withDetail(top, words).opening().withAnalysis(words.analysis())
                            : AnswerHandler.withDetail(top, words).opening()));
            answers.askAgain(open, Objects.requireNonNull(turn.top()));
        } else if (wanted.isFallback()) {
            answers.answer(words, open, top);
        } else if (!report) {
            startNoted(wanted, words);
        } else if (open.isFallback()
                || Stream.of("address", "follow-up").anyMatch(open.head().events()::contains)) {
            replace(AnswerHandler.atPartialPlace(words, open, top));
        } else if (top.at() < open.steps().size() && AnswerHandler.isOptional(open, top)) {
            turn.queueFirst(words);
            turn.replaceTop(AnswerHandler.skipped(open, top));
            run(null);
        } else {
            queueRequest(words, wanted);
        }
    }

    private void startNoted(Script script, Input.Words words) {
        if (turn.scriptForIntent(words).isPresent()) {
            turn.note("→ " + script.name(), "“" + words.text() + "”");
        }
        turn.open(script, words);
        run(null);
    }

    private void replace(Input.Words words) {
        turn.pop();
        turn.scriptForIntent(words).ifPresent(script -> startNoted(script, words));
    }

    /** Whether the subject of the dialog is still unknown, so that the next message may be about anything. */
    static boolean isSubjectUnknown(Script script, DialogFrame state) {
        String opening = state.opening().text();
        return script.isFallback()
                || script.opensTicket() && !opening.isBlank() && AnswerPatterns.isVague(opening, script);
    }

    private void queueRequest(Input.Words words, Script other) {
        if (!turn.queue(words)) {
            // A person sorts out so many requests. All of them are kept as drafts.
            turn.giveUp();
            return;
        }
        turn.note("另一件事：" + other.name(), "“" + words.text() + "”");
        turn.say(turn.phrase("aside-noted", Map.of("title", other.title(), "words", words.text())));
        run(null);
    }

    private void resume() {
        turn.say(turn.reopenDraft()
                .map(draft -> scripts.named(draft.dialog()).map(Script::title).orElse(""))
                .map(title -> turn.phrase("resumed", Map.of("title", title)))
                .orElseGet(() -> turn.phrase("nothing-to-resume", Map.of())));
        run(null);
    }

    private void handleSilence(boolean last) {
        DialogFrame top = turn.top();
        Script script = top == null ? null : scripts.of(top).orElse(null);
        if (top == null || script == null || top.at() >= script.steps().size()) {
            return;
        }
        Step step = script.steps().get(top.at());
        if (AnswerHandler.isOptional(script, top)) {
            turn.replaceTop(AnswerHandler.skipped(script, top));
            run(null);
            // A silent resident needs no closing message.
            turn.endSilently();
        } else if (step instanceof Step.Ask && top.answers().containsKey(OpenReport.COMPLAINT)) {
            turn.replaceTop(AnswerHandler.skipped(script, top));
            run(null);
        } else if (last && step instanceof Step.Confirm) {
            turn.replaceTop(top.at(top.at() + 1));
            run(null);
        } else if (last) {
            turn.pause();
        } else if (turn.hasOpenReport()) {
            turn.say(turn.phrase(
                    "reminder", Map.of("title", turn.titleOf(turn.frames().get(0)))));
            run(null);
        }
    }

    // Running.

    void run(@Nullable Input input) {
        run(input, false);
    }

    /** Runs the top script until the conversation waits for the resident or for an action. */
    void run(@Nullable Input input, boolean quiet) {
        Input next = input;
        boolean hushed = quiet;
        for (int run = 0; ; run++) {
            DialogFrame top = turn.top();
            if (top == null) {
                if (!turn.startQueued()) {
                    return;
                }
                continue;
            }
            if (run == MAX_SCRIPTS) {
                throw new IllegalStateException("Script \"%s\" goes round in circles".formatted(top.dialog()));
            }
            Optional<Script> script = scripts.of(top);
            if (script.isEmpty()) {
                turn.pop();
                turn.say(turn.phrase("forgotten", Map.of()));
                continue;
            }
            DialogFrame present = top.revision().equals(script.get().revision()) ? top : top.migratedTo(script.get());
            ScriptRunner runner = new ScriptRunner(turn, script.get(), present, next, hushed);
            next = null;
            hushed = false;
            if (handleFlow(runner, runner.run())) {
                return;
            }
        }
    }

    /** Handles the end of a script run. Returns true if the conversation now waits. */
    private boolean handleFlow(ScriptRunner runner, Step.Flow flow) {
        turn.replaceTop(runner.state());
        switch (flow) {
            case WAIT -> turn.offer(runner.choices());
            case EFFECT -> turn.perform(runner.effect());
            case GIVE_UP -> turn.giveUp();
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
        turn.push(turn.begin(script, true, runner.state().opening(), Map.of()).with(known));
    }

    private void goTo(ScriptRunner runner) {
        Script script = scripts.target(runner.target()).orElseThrow();
        DialogFrame from = runner.state();
        Map<String, Answer> given = new HashMap<>(from.answers());
        given.keySet().removeIf(name -> Variable.of(name).isEmpty());
        turn.replaceTop(turn.begin(script, from.called(), from.opening(), Map.of())
                .with(given)
                .withJumpCount(from.jumps() + 1));
    }

    private void end(ScriptRunner runner) {
        DialogFrame ended = turn.pop();
        DialogFrame under = turn.top();
        if (ended.called() && under != null) {
            Map<String, Answer> theirs = new HashMap<>(ended.answers());
            theirs.keySet().removeIf(name -> name.startsWith("#"));
            turn.replaceTop(under.with(theirs));
        }
        // Drop the fallback dialog, because a later message was understood.
        if (under != null
                && !ended.called()
                && scripts.of(under).filter(Script::isFallback).isPresent()) {
            turn.pop();
        }
        if (runner.hasAnswer(ScriptRunner.RESUMES) && turn.top() == null) {
            turn.reopenDraft();
        }
    }
}
