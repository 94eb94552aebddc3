package org.bandeng.interpreter.learned;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.nlu.privacy.PersonalData;
import org.jspecify.annotations.Nullable;

/** Writes a real situation as a labelled turn has it. */
public final class TurnSituations {

    private static final int MAX_TICKETS = 5;
    private static final int MAX_CONTEXT_LENGTH = 60;

    /** The model reads no more. */
    private static final int MAX_MESSAGE_LENGTH = 300;

    private TurnSituations() {}

    /** Returns a form that is small enough to store with every message. Tickets have only their numbers, scripts and states. */
    public static TurnSituation outline(Situation situation) {
        List<TurnSituation.Question> questions = situation.questions().stream()
                .filter(question -> !(question instanceof OpenQuestion.OfFeature asked)
                        || asked.recency() == OpenQuestion.Recency.ADJACENT)
                .limit(1)
                .map(TurnSituations::outline)
                .toList();
        List<TurnSituation.Ticket> tickets = situation.tickets().stream()
                .limit(MAX_TICKETS)
                .map(TurnSituations::outline)
                .toList();
        Situation.Emergency open = situation.emergency();
        return new TurnSituation(
                null,
                situation.sender().staff(),
                situation.sender().withStaff(),
                shortened(situation.asked()),
                questions.isEmpty() ? null : questions,
                tickets.isEmpty() ? null : tickets,
                open == null
                        ? null
                        : new TurnSituation.Emergency(open.kind(), open.ticket().number(), open.calledOff()));
    }

    /** The title and the options of a feature's question are left out, because they may be confidential. */
    private static TurnSituation.Question outline(OpenQuestion question) {
        if (question instanceof OpenQuestion.OfDialog asked) {
            return new TurnSituation.Question(
                    asked.type(),
                    asked.script(),
                    shortened(asked.opening()),
                    asked.context().optional(),
                    null,
                    asked.slot() instanceof ChoiceSlot choice
                            ? choice.options().values().stream()
                                    .map(ChoiceSlot.Option::label)
                                    .toList()
                            : null);
        }
        return question instanceof OpenQuestion.OfConfirmation
                ? new TurnSituation.Question("confirmation", null, null, false, question.type(), null)
                : new TurnSituation.Question(question.type(), null, null, false, null, null);
    }

    private static TurnSituation.Ticket outline(KnownTicket ticket) {
        return new TurnSituation.Ticket(
                ticket.number(),
                ticket.script(),
                null,
                null,
                Math.max(0, ticket.told().toMinutes()) + "m",
                ticket.status() == KnownTicket.Status.DISPATCHED ? null : lowerCase(ticket.status()),
                ticket.isOwn() ? null : lowerCase(ticket.relation()),
                ticket.surveyed() != null,
                // The model only sees whether there is a rating.
                ticket.rated() ? 3 : 0,
                ticket.visit().hasTime() ? lowerCase(ticket.visit().stage()) : null);
    }

    /**
     * Returns the labelled turn for a message outside an emergency. It has no names or numbers of people, and no ticket numbers.
     *
     * @param then the {@link #outline} of the message's situation
     * @param now the present situation, which has the words and places of the tickets
     */
    public static LabelledTurn labelled(String group, TurnSituation then, Situation now, Message message, Label label) {
        List<TurnSituation.Ticket> tickets = Objects.requireNonNullElse(then.tickets(), List.of());
        int target = tickets.stream().map(TurnSituation.Ticket::ref).toList().indexOf(label.target());
        List<TurnSituation.Question> questions = then.questions();
        TurnSituation situation = new TurnSituation(
                null,
                then.staff(),
                then.withStaff(),
                impersonal(then.asked()),
                questions == null
                        ? null
                        : questions.stream().map(TurnSituations::impersonal).toList(),
                IntStream.range(0, tickets.size())
                        .mapToObj(i -> completed(
                                tickets.get(i), ref(i), now, message.reader().directory()))
                        .toList(),
                null);
        String text = Excerpt.start(PersonalData.remove(message.written()), MAX_MESSAGE_LENGTH);
        Label command = new Label(label.verb(), label.kind(), target < 0 ? "" : ref(target), "");
        return new LabelledTurn(group, "staff", situation, text, List.of(command), List.of(), null);
    }

    private static String ref(int index) {
        return "t" + (index + 1);
    }

    private static TurnSituation.Ticket completed(
            TurnSituation.Ticket ticket, String ref, Situation now, PlaceDirectory directory) {
        KnownTicket known = now.ticket(ticket.ref()).orElse(null);
        return new TurnSituation.Ticket(
                ref,
                ticket.script(),
                known == null ? null : impersonal(known.words()),
                known == null ? null : directory.nameOf(known.placeId()),
                ticket.told(),
                ticket.status(),
                ticket.relation(),
                ticket.survey(),
                ticket.rating(),
                ticket.visit());
    }

    private static TurnSituation.Question impersonal(TurnSituation.Question question) {
        return new TurnSituation.Question(
                question.type(),
                question.script(),
                impersonal(question.opening()),
                question.optional(),
                question.subject(),
                question.options());
    }

    private static @Nullable String impersonal(@Nullable String text) {
        return text == null ? null : shortened(PersonalData.remove(text));
    }

    /** A text is cut only after its personal data are gone, because half a telephone number is not recognized later. */
    private static @Nullable String shortened(String text) {
        if (text.length() > MAX_CONTEXT_LENGTH) {
            return Excerpt.start(PersonalData.remove(text), MAX_CONTEXT_LENGTH);
        }
        return text.isEmpty() ? null : text;
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
