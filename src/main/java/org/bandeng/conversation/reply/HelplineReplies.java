package org.bandeng.conversation.reply;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Helpline;

/** Keeps the helpline in every reply to somebody who may harm themselves, whichever script or feature has answered. */
public final class HelplineReplies {

    private static final List<String> CRISIS_TEXTS =
            List.of("support-crisis-1", "support-crisis-2", "support-crisis-3");
    private static final List<String> POLICE_TEXTS = List.of("support-police-1", "support-police-2");

    private HelplineReplies() {}

    /**
     * Adds the helpline before any open question, unless the reply has its number.
     *
     * @param words the message; empty if it is no text
     */
    public static TurnResult keepInView(TurnResult result, Situation situation, String words, MessageContext context) {
        if (result.reply().isEmpty()) {
            return result;
        }
        Helpline helpline = helplineOf(
                result, situation, words, context.reader().understanding().analyses());
        if (!helpline.isCrisis()) {
            return result;
        }
        NotificationTexts texts = situation.texts();
        if (result.reply().contains(texts.render("crisis-number", Map.of()))) {
            return withAmbulanceFirst(result, helpline, texts);
        }
        // The line closes the bot's statements, and is as little to be shortened as they are.
        List<ReplyPart> parts = Stream.concat(
                        result.parts().stream()
                                .map(part -> part.kind().compareTo(ReplyPart.Kind.LEAD_IN) < 0
                                        ? part.as(ReplyPart.Kind.DANGER)
                                        : part),
                        Stream.of(ReplyPart.Kind.DANGER.of(
                                line(helpline, result.after().hasCalledRescuers(), texts))))
                .toList();
        return withAmbulanceFirst(result.withParts(parts), helpline, texts);
    }

    /** Returns the result with kind words and the helpline, for somebody whom staff have left waiting. */
    public static TurnResult insteadOfSilence(TurnResult result, Situation situation, String words) {
        NotificationTexts texts = situation.texts();
        Helpline helpline = helplineOf(result, situation, words, new TextAnalyses());
        List<ReplyPart> parts = List.of(
                texts.part(ReplyPart.Kind.DANGER, "support-with-staff", Map.of()),
                ReplyPart.Kind.DANGER.of(line(helpline, result.after().hasCalledRescuers(), texts)));
        return withAmbulanceFirst(result.withParts(parts), helpline, texts);
    }

    /** Once harm is done, comfort must not come before the call and the first aid. */
    private static TurnResult withAmbulanceFirst(TurnResult result, Helpline helpline, NotificationTexts texts) {
        if (!helpline.isHarmDone() || result.after().hasCalledRescuers()) {
            return result;
        }
        String urgent = texts.render(helpline == Helpline.WOUND ? "harm-wound" : "harm-overdose", Map.of());
        return result.reply().contains(urgent)
                ? result
                : result.withParts(Stream.concat(Stream.of(ReplyPart.Kind.DANGER.of(urgent)), result.parts().stream())
                        .toList());
    }

    /** Returns whether the sender may harm themselves. */
    public static boolean isCrisis(TurnResult result, Situation situation, String words) {
        return helplineOf(result, situation, words, new TextAnalyses()).isCrisis();
    }

    private static Helpline helplineOf(TurnResult result, Situation situation, String words, TextAnalyses analyses) {
        StoredConversation.Emergency stored = result.after().emergency();
        boolean raised = stored != null && situation.ticket(stored.ticket()).isEmpty();
        Helpline known = Helpline.strongest(Stream.of(
                situation
                        .guardedAlarm(words, analyses)
                        .map(KnownTicket::helpline)
                        .orElse(Helpline.NONE),
                situation.askedHelpline(analyses),
                hasLoweredCrisis(situation) ? Helpline.CRISIS : Helpline.NONE));
        return raised || known.isCrisis() ? known.after(words, analyses) : known;
    }

    /** Staff who lower the alarm have ruled out the danger, but not the despair. */
    private static boolean hasLoweredCrisis(Situation situation) {
        return situation.ownOpenTickets().stream()
                .filter(ticket -> !ticket.urgent() && ticket.script().equals("emergency"))
                .anyMatch(ticket -> Helpline.of(ticket.words()).isCrisis());
    }

    /** Returns the texts that take turns beside an alarm that only staff can lower. */
    public static List<String> supportTexts(KnownTicket alarm, NotificationTexts texts) {
        return (alarm.helpline().isCrisis() ? CRISIS_TEXTS : POLICE_TEXTS)
                .stream().map(name -> texts.render(name, Map.of())).toList();
    }

    /** Returns the sentence that says whom to call about an alarm. */
    public static String line(KnownTicket alarm, boolean called, NotificationTexts texts) {
        return line(alarm.helpline(), called, texts);
    }

    /**
     * Returns the sentence that says whom to call.
     *
     * @param called whether the resident has called rescuers, and must not be told to again
     */
    public static String line(Helpline helpline, boolean called, NotificationTexts texts) {
        if (helpline.isCrisis()) {
            String uncalled = helpline.isHarmDone() ? "helpline-harm" : "helpline-crisis";
            return texts.render(
                    called ? "helpline-crisis-called" : uncalled,
                    Map.of("phone", texts.render("crisis-number", Map.of())));
        }
        return texts.render(called ? "helpline-called" : "helpline-police", Map.of());
    }
}
