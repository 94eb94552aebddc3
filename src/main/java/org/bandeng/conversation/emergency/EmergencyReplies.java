package org.bandeng.conversation.emergency;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.emergency.CardAdvice.Line;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.policy.AlarmSubject;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.Triage;

/**
 * Opens a reply with the card of the sender's alarm. It works on the finished turn, so it holds for every reading, script and feature.
 *
 * @param situation as it was before the turn
 * @param words the message; empty if it is no text
 */
public record EmergencyReplies(Situation situation, String words, MessageContext context) {

    public EmergencyReplies {
        situation = context.reader().mask(situation);
        words = context.reader().mask(words);
    }

    /** For a turn that ran no command. */
    public TurnResult applyTo(TurnResult result) {
        return applyTo(result, Decision.of());
    }

    public TurnResult applyTo(TurnResult result, Decision decision) {
        if (result.reply().isEmpty() && decision.commands().isEmpty()) {
            return result;
        }
        return toNewAlarm(result, decision)
                .or(() -> toUnregisteredAlarm(result))
                .or(() -> situation.openAlarm().flatMap(alarm -> toOpenAlarm(alarm, result, decision)))
                .or(() -> toWithdrawnAlarm(result, decision))
                .or(() -> toLoweredAlarm(result, decision))
                .orElseGet(() -> HelplineReplies.keepInView(result, situation, context));
    }

    private Optional<TurnResult> toNewAlarm(TurnResult result, Decision decision) {
        return decision.each(EmergencyCommand.RaiseAlarm.class)
                .findFirst()
                .map(raise -> reply(
                                result,
                                Line.FIRST_ADVICE,
                                Triage.NONE,
                                raise.triage(),
                                context.reader().mask(raise.words().text()))
                        .whole());
    }

    /** An emergency whose place is ambiguous gets its ticket with the answer. */
    private Optional<TurnResult> toUnregisteredAlarm(TurnResult result) {
        return situation
                .unregisteredAlarm(analyses())
                .map(before -> reply(result, Line.STANDING, before).brief());
    }

    private Optional<TurnResult> toOpenAlarm(KnownTicket alarm, TurnResult result, Decision decision) {
        Situation.Emergency open = situation.emergency();
        boolean acute = open != null && !open.calledOff();
        AlarmSubject subject = new AlarmSubject(situation, alarm);
        boolean named = result.reply().contains(alarm.number()) && !decision.any(each -> each.startsReport(situation));
        if (!acute && !named && !asksAboutDanger(result) && !decision.any(subject::isNamedBy)) {
            return Optional.empty();
        }
        Triage before = open == null ? alarm.triage() : alarm.triage().orKind(open.kind());
        Triage now = before.after(words, analyses());
        Line line = isSaidToBeOver(alarm, before, now, result) ? Line.AFTERWARDS : Line.STANDING;
        // A withdrawal asks for no advice, and a guessed topic would crowd out its receipt.
        CardReply reply = withdraws(alarm, decision)
                ? reply(result, Line.AFTERWARDS, before, now, "")
                : reply(result, line, before, now, words);
        return Optional.of(subject.isAllOf(decision) && !context.isEnglish() ? reply.brief() : reply.whole());
    }

    private static boolean asksAboutDanger(TurnResult result) {
        Confirmation asked = result.after().confirmation();
        return asked != null && asked.kind() == Confirmation.Kind.STILL_DANGER;
    }

    /** The bot asks about the danger on a mere guess, or not at all. It leaves the standing line only for a plain statement. */
    private boolean isSaidToBeOver(KnownTicket alarm, Triage before, Triage now, TurnResult result) {
        StoredConversation.Emergency stored = result.after().emergency();
        boolean unasked = now.needsStaff()
                && !now.isSelfHarm()
                && before.hazards().containsAll(now.hazards())
                && !hasAdvice(now)
                && !context.read(words, "").place().named();
        boolean safe = asksAboutDanger(result)
                ? AlarmDenial.saysSafe(words, analyses())
                : unasked && AlarmDenial.plainlySaysSafe(words, analyses());
        // Only Chinese words can be read as so plain an all-clear that the advice ends.
        return (safe && !context.isEnglish() && !QuestionForms.isQuestion(words))
                || (stored != null && stored.ticket().equals(alarm.number()) && stored.calledOffAt() != null);
    }

    private static boolean withdraws(KnownTicket alarm, Decision decision) {
        return decision.any(command -> command instanceof FollowUpCommand.Withdraw withdraw
                && withdraw.ticket().equals(alarm));
    }

    /** Nobody comes to check, so the line for afterwards is all the help that is left. */
    private Optional<TurnResult> toWithdrawnAlarm(TurnResult result, Decision decision) {
        return situation.reported().stream()
                .limit(1)
                .filter(ticket -> ticket.isOwn() && ticket.urgent() && ticket.status() == KnownTicket.Status.WITHDRAWN)
                .filter(ticket -> ticket.changed().compareTo(KnownTicket.ONE_TALK) <= 0)
                .filter(any -> !situation.isTakingReport() && !decision.any(each -> each.startsReport(situation)))
                .findFirst()
                .map(ticket -> Triage.of(ticket.words(), analyses()))
                .map(triage -> afterwards(result, triage));
    }

    /** A reporter who has lowered a gas alarm may still ask to go back in. */
    private Optional<TurnResult> toLoweredAlarm(TurnResult result, Decision decision) {
        return Optional.ofNullable(context.before().emergency())
                .filter(stored -> stored.calledOffAt() != null && !words.isEmpty())
                .flatMap(stored -> situation.ticket(stored.ticket()))
                .filter(ticket -> !ticket.urgent() && ticket.isOpen() && ticket.isToldWithin(KnownTicket.ONE_TALK))
                .flatMap(ticket -> {
                    Triage triage = Triage.of(ticket.words(), analyses());
                    return hasAdvice(triage) || isRemarkOn(ticket, decision)
                            ? Optional.of(afterwards(result, triage))
                            : Optional.empty();
                });
    }

    /** A standard answer knows nothing of the danger, so the card's advice replaces it. */
    private TurnResult afterwards(TurnResult result, Triage triage) {
        TurnResult kept = hasAdvice(triage) ? result.without(ReplyPart.Kind.ANSWER) : result;
        return reply(kept, Line.AFTERWARDS, triage, triage, words).whole();
    }

    private boolean hasAdvice(Triage triage) {
        return !AdviceTopics.of(triage, words).isEmpty();
    }

    /** Words that the bot only passes on may be any plan. */
    private static boolean isRemarkOn(KnownTicket ticket, Decision decision) {
        return (decision instanceof Decision.Confirm confirm
                        && confirm.question().tickets().contains(ticket.number()))
                || decision.any(command -> command instanceof FollowUpCommand about
                        && about.ticket().equals(ticket)
                        && List.of("words", "detail", "question").contains(about.reply()));
    }

    private CardReply reply(TurnResult result, Line line, Triage before) {
        return reply(result, line, before, before.after(words, analyses()), words);
    }

    private CardReply reply(TurnResult result, Line line, Triage before, Triage now, String text) {
        if (context.isEnglish()) {
            // The script's own advice is Chinese, and a second danger needs the room.
            String advice = line == Line.AFTERWARDS
                    ? situation.texts().render("english-afterwards", Map.of())
                    : EnglishAdvice.of(situation.texts(), now.hazards());
            if (line == Line.STANDING && now.hazards().equals(before.hazards())) {
                advice = situation.texts().render("english-standing", Map.of("text", advice));
            }
            // Somebody who writes only SOS may not read English.
            boolean unsure =
                    line == Line.FIRST_ADVICE && !context.resident().writesEnglish() && !PlainText.isForeign(text);
            List<String> chinese =
                    unsure ? List.of(situation.texts().render("english-danger-unsure", Map.of())) : List.of();
            return new CardReply(
                    new CardAdvice(advice, chinese, "", "", false),
                    true,
                    result.without(ReplyPart.Kind.DANGER),
                    situation.texts());
        }
        boolean newCard = line == Line.FIRST_ADVICE || now.hazard() != before.hazard();
        return new CardReply(
                CardAdvice.of(context.release(), line, before, now, text), newCard, result, situation.texts());
    }

    private TextAnalyses analyses() {
        return context.reader().understanding().analyses();
    }
}
