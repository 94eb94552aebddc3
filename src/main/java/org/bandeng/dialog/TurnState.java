package org.bandeng.dialog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What one turn changes: the open dialogs, the queued requests, the drafts, and what the bot says and does. */
final class TurnState {

    private static final int MAX_QUEUED = 3;

    /** Holds the open report, a full queue and the request that did not fit into it. */
    private static final int MAX_DRAFTS = MAX_QUEUED + 2;

    private static final int MAX_DEPTH = 6;

    private final Scripts scripts;
    private final Variables variables;
    private final int turns;
    private final List<DialogFrame> stack;
    private final List<Input.Words> queued;
    private final List<ConversationState.Draft> paused;
    private final List<ReplyPart> replies = new ArrayList<>();
    private final List<EngineResult.Note> notes = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Map<String, String> choices = Map.of();
    private @Nullable DialogAction action;

    TurnState(Scripts scripts, ConversationState state, Variables variables, boolean newTurn) {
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

    // Open dialogs.

    @Nullable DialogFrame top() {
        return stack.isEmpty() ? null : stack.get(stack.size() - 1);
    }

    void replaceTop(DialogFrame state) {
        stack.set(stack.size() - 1, state);
    }

    void push(DialogFrame state) {
        stack.add(state);
    }

    DialogFrame pop() {
        return stack.remove(stack.size() - 1);
    }

    /** Returns the open dialogs, oldest first. */
    List<DialogFrame> frames() {
        return List.copyOf(stack);
    }

    void replaceAll(UnaryOperator<DialogFrame> change) {
        stack.replaceAll(change);
    }

    boolean hasOpenReport() {
        return stack.stream().anyMatch(this::opensTicket);
    }

    boolean opensTicket(DialogFrame state) {
        return scripts.named(state.dialog()).filter(Script::opensTicket).isPresent();
    }

    String titleOf(DialogFrame state) {
        return scripts.named(state.dialog()).map(Script::title).orElse("");
    }

    /** Drops dialogs whose script was deleted. Moves the top dialog to the current revision if its own is unavailable. */
    void migrateRevisions() {
        dropDeletedScripts();
        DialogFrame top = top();
        if (top != null && !scripts.has(top)) {
            scripts.of(top).ifPresent(script -> replaceTop(top.migratedTo(script)));
        }
    }

    void dropFallbacks() {
        while (!stack.isEmpty()
                && scripts.of(stack.get(stack.size() - 1))
                        .filter(Script::isFallback)
                        .isPresent()) {
            pop();
        }
    }

    /** Pops dialogs whose script no longer exists. */
    private void dropDeletedScripts() {
        while (!stack.isEmpty() && scripts.of(stack.get(stack.size() - 1)).isEmpty()) {
            stack.remove(stack.size() - 1);
        }
    }

    Optional<Script> scriptForIntent(Input.Words words) {
        return scripts.named(words.analysis().script());
    }

    /** Opens a script with the resident's message. */
    void open(Script script, Input.Words words) {
        if (stack.size() >= MAX_DEPTH) {
            stack.remove(stack.size() - 1);
        }
        boolean draft = script.opensTicket()
                && paused.stream().anyMatch(each -> each.dialog().equals(script.name()));
        if (draft) {
            say(phrase("draft-kept", Map.of("title", script.title())));
        }
        stack.add(begin(script, false, words, Map.of()));
        queueFurtherRequests(words);
    }

    DialogFrame begin(Script script, boolean called, Input.Words words, Map<String, String> known) {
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

    // Queued requests.

    /** Queues a request, unless it is there already. Returns false if the queue is then too long. */
    boolean queue(Input.Words words) {
        if (!queued.contains(words)) {
            queued.add(words);
        }
        return queued.size() <= MAX_QUEUED;
    }

    /** Replaces the analysis of the queued request with the same text. */
    void updateQueued(Input.Words request) {
        queued.replaceAll(each -> each.text().equals(request.text()) ? request : each);
    }

    void queueFirst(Input.Words words) {
        queued.add(0, words);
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
            leadIn("further-noted", Map.of("titles", titles));
        }
    }

    boolean startQueued() {
        if (queued.isEmpty()) {
            return false;
        }
        Input.Words words = queued.remove(0);
        Optional<Script> script = scriptForIntent(words);
        script.ifPresent(each -> {
            leadIn("aside-next", Map.of("words", words.text(), "title", each.title()));
            stack.add(begin(each, false, words, Map.of()));
            queueFurtherRequests(words);
        });
        return script.isPresent() || startQueued();
    }

    // Drafts.

    /** Hands over to staff after repeated misunderstandings and pauses the open dialogs. */
    void giveUp() {
        say(phrase("give-up", Map.of()));
        action = new DialogAction.HandOver();
        pause();
    }

    /** Saves the open and queued reports as drafts, then clears the stack and the queue. */
    void pause() {
        // Older drafts stay in front, so they are dropped first.
        int older = paused.size();
        if (hasOpenReport()) {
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

    /** Reopens the latest draft and returns it; empty if there is none. */
    Optional<ConversationState.Draft> reopenDraft() {
        if (paused.isEmpty()) {
            return Optional.empty();
        }
        ConversationState.Draft draft = paused.remove(paused.size() - 1);
        stack.addAll(draft.stack());
        return Optional.of(draft);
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

    // Variables and output.

    int turns() {
        return turns - 1;
    }

    @Nullable Candidate home() {
        return variables.home();
    }

    boolean isEstateUnknown() {
        return variables.estateUnknown();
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

    private void leadIn(String phrase, Map<String, String> values) {
        say(scripts.standardReplies().part(ReplyPart.Kind.LEAD_IN, phrase, values));
    }

    /** Says what the bot has done. */
    void say(String text) {
        say(ReplyPart.Kind.RECEIPT.of(text));
    }

    void say(ReplyPart part) {
        if (!part.text().isBlank()) {
            replies.add(part);
        }
    }

    /** Returns whether the bot has spoken of the ticket since the last action. */
    boolean hasSpokenOf(String ticket) {
        return !ticket.isEmpty()
                && replies.stream().anyMatch(part -> part.ticket().equals(ticket));
    }

    void note(String what, String why) {
        notes.add(new EngineResult.Note(what, why));
    }

    void recordStep(Script script, int step) {
        steps.add(script.name() + ":" + step);
    }

    void offer(Map<String, String> offered) {
        choices = offered;
    }

    void perform(@Nullable DialogAction next) {
        action = next;
    }

    /** Drops the replies if no dialog is open and nothing is left to do. */
    void endSilently() {
        if (stack.isEmpty() && action == null) {
            replies.clear();
        }
    }
}
