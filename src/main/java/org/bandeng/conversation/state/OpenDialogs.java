package org.bandeng.conversation.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OpenId;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lists a resident's unfinished dialogs, so that staff who take over can see the questions and answers so far. */
@Component
@RequiredArgsConstructor
public class OpenDialogs {

    private final ConversationLock conversationLock;
    private final PublishedDialogs dialogs;

    /**
     * An unfinished dialog.
     *
     * @param title the script's title
     * @param asked the label of the pending question; empty if there is none
     * @param waits true if the dialog waits for the resident, false if it is suspended or paused
     */
    public record OpenDialog(String title, List<AnsweredQuestion> known, String asked, boolean waits) {
        public OpenDialog {
            known = List.copyOf(known);
        }
    }

    /** The label of an answered question and the display text of its answer. */
    public record AnsweredQuestion(String label, String text) {}

    /** Returns the resident's unfinished dialogs, latest first. */
    public Mono<List<OpenDialog>> findByResident(OpenId resident) {
        return conversationLock.peek(resident).map(stored -> unfinished(stored.dialogState()));
    }

    private List<OpenDialog> unfinished(ConversationState dialogState) {
        List<OpenDialog> all = new ArrayList<>();
        dialogState
                .stack()
                .forEach(state ->
                        unfinished(state, state.equals(dialogState.top())).ifPresent(each -> all.add(0, each)));
        dialogState
                .paused()
                .forEach(draft -> unfinished(draft.stack().get(0), false).ifPresent(all::add));
        return all;
    }

    /** Returns empty if the script no longer exists. */
    private Optional<OpenDialog> unfinished(DialogFrame state, boolean waits) {
        return dialogs.scripts().named(state.dialog()).map(script -> {
            String step = waits && state.revision().equals(script.revision()) ? script.nameOf(state.at()) : "";
            return new OpenDialog(script.title(), known(state, script), label(step, script), waits);
        });
    }

    private static List<AnsweredQuestion> known(DialogFrame state, Script script) {
        return state.answers().entrySet().stream()
                .filter(each -> !each.getKey().startsWith("#"))
                .map(each -> known(label(each.getKey(), script), each.getValue()))
                .filter(each -> !each.label().isEmpty() && !each.text().isBlank())
                .toList();
    }

    private static AnsweredQuestion known(String label, Answer answer) {
        return new AnsweredQuestion(label, answer.text());
    }

    private static String label(String name, Script script) {
        return script.question(name).map(Question::label).orElse("");
    }
}
