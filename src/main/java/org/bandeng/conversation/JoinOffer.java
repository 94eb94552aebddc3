package org.bandeng.conversation;

import java.util.Map;
import java.util.Optional;
import org.bandeng.community.Place;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.clause.ReportPlace;

/**
 * Moves a script's offer to join a neighbour's ticket behind the registration, where a question would be a gate. The receipt then
 * makes the offer, and nothing waits for the answer.
 */
public final class JoinOffer {

    /** Names the command that takes the offer, and the notice with its words. */
    public static final String COMMAND = "join";

    private static final String NUMBER = "similar.number";
    private static final String LINE = "similar.line";

    private final MessageContext context;

    /** Describes the neighbour's ticket; empty if the next receipt offers nothing. */
    private String line = "";

    JoinOffer(MessageContext context) {
        this.context = context;
    }

    /** Somebody who has not answered the question may still want to join later. */
    void keepIfUnanswered(Input input) {
        DialogFrame report = context.dialogState().top();
        if (report != null
                && input instanceof Input.Command command
                && command.type() == Input.Command.Type.SAFE_ANSWER
                && OpenReport.waitsToJoin(context.scripts(), context.dialogState())) {
            line = report.answers().getOrDefault(LINE, Answer.NOTHING).text();
        }
    }

    /**
     * Hides the neighbour's ticket from the script if the report must not wait. A long report says more than the neighbour's, and
     * two reports that name only the estate are often about different things.
     *
     * @param outcome the values that the script will get
     */
    void postpone(DialogAction.FindSimilar search, Map<String, String> outcome) {
        Place place = context.reader().placeWithId(search.place());
        if ((place != null && place.kind() == Place.Kind.COMPOUND)
                || !new ReportPlace(context.reader(), search.category(), search.words()).isShort()) {
            line = outcome.getOrDefault(LINE, "");
            outcome.putAll(Map.of(NUMBER, "", LINE, ""));
        }
    }

    /** Returns the offer for the receipt of the ticket that has just been opened, if there is one. */
    Optional<ReplyPart> take() {
        NotificationTexts texts = context.release().notices();
        String neighbours = line;
        line = "";
        return texts.words(COMMAND).words().stream()
                .findFirst()
                .filter(_ -> !neighbours.isEmpty())
                .map(words ->
                        texts.part(ReplyPart.Kind.ADVICE, "join-offer", Map.of("note", neighbours, "text", words)));
    }
}
