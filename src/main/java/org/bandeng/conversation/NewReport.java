package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.clause.ReportPlace;
import org.bandeng.interpreter.clause.ReportPlace.Missing;
import org.bandeng.interpreter.command.Repair;

/** A report that a script is registering. Its place and the end of its receipt are the same for every script. */
public record NewReport(DialogAction.OpenTicket open, Script script, MessageContext context) {

    /** Praise and questions have no place, deadline or category that a resident would want to put right. */
    static Optional<NewReport> of(DialogAction action, MessageContext context) {
        if (!(action instanceof DialogAction.OpenTicket open) || open.urgent()) {
            return Optional.empty();
        }
        // 五楼 and 我家门口 are no place without their building, so they wait for it in the text.
        boolean lacksBuilding = open.place().isEmpty()
                && PlaceWords.fitAnyBuilding(open.placeText())
                && !context.directory().places().isEmpty()
                && !new ReportPlace(context.reader(), open.category(), "").isAddress(open.placeText());
        return context.scripts()
                .named(open.category())
                .filter(script -> script.asksForPlace() && !script.answersQuestions())
                .map(script -> new NewReport(
                        lacksBuilding && script.registersFirst() ? open.withPlaceInText() : open, script, context));
    }

    DialogAction located() {
        return open.at(place());
    }

    /**
     * Returns the commands that put the ticket right, and the request for what its place lacks.
     *
     * @param asksMore whether a script's question waits, which the request must not replace
     */
    List<ReplyPart> closingParts(boolean today, boolean asksMore) {
        NotificationTexts texts = context.release().notices();
        MessageReader reader = context.reader();
        Answer place = place();
        ReplyPart repairs =
                ReplyPart.Kind.LINKS.of(Repair.line(texts, today, !place.text().isEmpty()));
        Missing missing = rule().missingIn(new KnownPlace(reader, reader.placeWithId(place.value()), place.text()));
        // The question for the place is not repeated, but nobody can come without its answer.
        boolean unanswered = wasAsked() && missing != Missing.UNIT && missing != Missing.ROOM;
        boolean needed = missing == Missing.ESTATE || (script.registersFirst() && script.isConcrete());
        if (missing == Missing.NOTHING || !(unanswered || needed)) {
            return List.of(repairs);
        }
        return List.of(repairs, unanswered || asksMore ? remark(missing, texts) : question(missing, texts));
    }

    /** A reply has one question. Where another follows, a receipt's question for the place becomes a remark. */
    public static TurnResult beforeOtherQuestion(TurnResult result, NotificationTexts texts) {
        return result.withParts(result.parts().stream()
                .map(part -> Stream.of(Missing.values())
                        .filter(missing -> missing != Missing.NOTHING
                                && question(missing, texts).equals(part))
                        .findFirst()
                        .map(missing -> remark(missing, texts))
                        .orElse(part))
                .toList());
    }

    private static ReplyPart question(Missing missing, NotificationTexts texts) {
        return texts.part(ReplyPart.Kind.QUESTION, "ask-" + missing.code(), Map.of());
    }

    private static ReplyPart remark(Missing missing, NotificationTexts texts) {
        return texts.part(
                ReplyPart.Kind.ADVICE, missing == Missing.ESTATE ? "estate-missing" : "place-missing", Map.of());
    }

    private Answer place() {
        return rule().ofTicket(new Answer(open.place(), open.placeText()));
    }

    private ReportPlace rule() {
        String report = open.summary().contains(open.words()) ? open.summary() : open.words() + "，" + open.summary();
        return new ReportPlace(context.reader(), script.name(), report);
    }

    private boolean wasAsked() {
        return DialogEngine.pendingQuestion(context.scripts(), context.dialogState())
                .filter(asked -> asked.kind() instanceof PlaceSlot)
                .isPresent();
    }
}
