package org.bandeng.dialog;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.slot.PlaceSlot;

/** Tells the questions of the open dialogs apart, however they are worded. An id holds none of the resident's words. */
public record QuestionIds(Scripts scripts, ConversationState state) {

    /** Returns the id of the waiting question; empty if no dialog is open. */
    public Optional<String> waiting() {
        return Optional.ofNullable(state.top())
                .flatMap(top -> scripts.of(top)
                        .filter(script -> top.at() < script.steps().size())
                        .map(script ->
                                prefix(top, top.at()) + subject(script, top).hashCode()));
    }

    /** Returns whether an open dialog has the answer to a question. */
    public boolean isAnswered(String id) {
        return state.stack().stream()
                .anyMatch(frame -> scripts.of(frame).stream()
                        .anyMatch(script -> frame.answered().stream()
                                .anyMatch(at -> id.startsWith(prefix(frame, at))
                                        && frame.answers().containsKey(script.nameOf(at)))));
    }

    private static String prefix(DialogFrame frame, int step) {
        return frame.dialog() + ":" + step + ":";
    }

    /** A step asks something new about another report or ticket, about a part of the place, or about a changed summary. */
    private static List<Object> subject(Script script, DialogFrame frame) {
        Step step = script.steps().get(frame.at());
        // Details are appended to a report, so only its beginning stays the same.
        String report = script.opensTicket() ? frame.opening().text().split("[，。！？!?]", 2)[0] : "";
        Object part = "";
        if (step instanceof Step.Confirm) {
            part = List.of(
                    frame.offered(),
                    script.questions().map(each -> valueOf(each.slot(), frame)).toList());
        } else if (step instanceof Step.Ask ask && ask.question().kind() instanceof PlaceSlot) {
            part = List.of(
                    frame.offered(),
                    valueOf(ScriptRunner.partialKey(ask.question().slot()), frame));
        }
        return List.of(report, valueOf("ticket.number", frame), part.toString());
    }

    private static String valueOf(String name, DialogFrame frame) {
        return frame.answers().getOrDefault(name, Answer.NOTHING).text();
    }
}
