package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.Ticket;

/** A ticket, and the colleague who writes about it in this turn. */
record Job(Ticket ticket, StaffMember member, Actor actor, MessageContext context) {

    private static final int SHOWN_WORDS = 14;

    JobText read(String words) {
        return JobText.about(ticket.number().toString(), ticket.placeText(), words);
    }

    /** Returns the beginning of the report, or the category if it has no words. */
    String problem() {
        String words = context.read(ticket.words(), "").withoutAddress();
        return words.isBlank() ? ticket.title() : Excerpt.of(words, SHOWN_WORDS);
    }

    /** Names the job by its number, its place and its problem. */
    String line() {
        return context.render(
                "job-line",
                Map.of(
                        "ticket.number",
                        ticket.number().toString(),
                        "ticket.place",
                        ticket.placeText().isEmpty() ? ticket.title() : ticket.placeText(),
                        "summary",
                        problem()));
    }

    /** Words about a dispute may tell of a neighbour, so no tap shows them unseen. */
    boolean isConfidential() {
        return Confidentiality.of(context.scripts()).covers(ticket);
    }

    Job with(Ticket changed) {
        return new Job(changed, member, actor, context);
    }

    GeneralCommand.Work step(String action, String words, String told) {
        return new GeneralCommand.Work(action, ticket.number().toString(), words, true, told);
    }

    /** As with every command of an assignee, the question of the one before is dropped. */
    TurnResult reply(List<ReplyPart> parts) {
        return TurnResult.silent(context.isInAssigneeDialog() ? context.before().withoutTop() : context.before())
                .withParts(parts);
    }

    TurnResult reply(String notice, Map<String, String> facts) {
        return reply(List.of(context.part(ReplyPart.Kind.RECEIPT, notice, facts)));
    }

    /** Asks a question whose answer takes a step with these words. */
    TurnResult ask(String notice, Map<String, String> facts, GeneralCommand.Work step) {
        TurnResult asked = reply(List.of(context.part(ReplyPart.Kind.QUESTION, notice, facts)));
        return asked.withState(asked.after()
                .withConfirmation(new Confirmation(
                        Confirmation.Kind.WORK,
                        List.of(step.ticket()),
                        step.words(),
                        context.messageId(),
                        step.action(),
                        step.told())));
    }
}
