package org.bandeng.conversation.emergency;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;

/** Keeps the helpline in view of somebody who may harm themselves, in the replies that no card opens. */
public final class HelplineReplies {

    private HelplineReplies() {}

    /** Adds the helpline before any open question, unless the reply has its number or the sender has called the alarm off. */
    static TurnResult keepInView(TurnResult result, Situation situation, MessageContext context) {
        NotificationTexts texts = situation.texts();
        Situation.Emergency open = situation.emergency();
        boolean needed = !result.reply().isEmpty()
                && (open == null || !open.calledOff())
                && isCrisis(situation, context)
                && !result.reply().contains(CardAdvice.helpline(texts));
        return needed ? result.with(line(texts)) : result;
    }

    /** Returns the result with kind words and the helpline, for somebody whom staff have left waiting. */
    public static TurnResult insteadOfSilence(TurnResult result, NotificationTexts texts) {
        return result.withParts(
                List.of(texts.part(ReplyPart.Kind.DANGER, "support-with-staff", Map.of()), line(texts)));
    }

    /** Returns whether the sender may harm themselves. Staff who lower the alarm have ruled out the danger, but not the despair. */
    public static boolean isCrisis(Situation situation, MessageContext context) {
        TextAnalyses analyses = context.reader().understanding().analyses();
        Stream<String> earlier = Stream.concat(
                situation.ownOpenTickets().stream()
                        .filter(ticket -> !ticket.urgent() && ticket.script().equals("emergency"))
                        .map(KnownTicket::words),
                situation.confirmation(Confirmation.Kind.DANGER).map(Confirmation::words).stream());
        return situation.ownOpenTickets().stream()
                        .anyMatch(ticket -> ticket.triage().isSelfHarm())
                || earlier.anyMatch(words -> Triage.of(words, analyses).isSelfHarm());
    }

    private static ReplyPart line(NotificationTexts texts) {
        return texts.part(ReplyPart.Kind.ADVICE, "helpline-crisis", Map.of("phone", CardAdvice.helpline(texts)));
    }
}
