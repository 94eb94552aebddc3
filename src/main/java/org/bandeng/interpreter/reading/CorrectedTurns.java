package org.bandeng.interpreter.reading;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.learned.TurnSituations;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;

/**
 * The turns that staff have corrected. Nearly the same words in the same kind of situation are read as they were corrected. No
 * weight of a model changes, so a correction affects no other words and is gone when it is withdrawn.
 *
 * <p>The policy asks about a weak alarm instead of raising it if the message is probably a follow-up. So wherever danger is in
 * question the readings stay exactly as they are, unless the correction says that the words are an emergency.
 */
public final class CorrectedTurns {

    public static final CorrectedTurns NONE = new CorrectedTurns(List.of());

    /** Enough for every threshold of the policy, which still confirms risky commands. */
    private static final double PROBABILITY = 0.9;

    /** Fewer letters, or an address alone, can mean anything. */
    private static final int MIN_LETTERS = 2;

    private static final Duration RECENT = Duration.ofDays(2);

    private final List<Example> examples;

    /** Takes turns with one command each, the latest first. Of two for the same words, the later one wins. */
    public CorrectedTurns(List<LabelledTurn> turns) {
        this.examples = turns.stream().map(Example::of).toList();
    }

    /** Returns whether a correction of this message may become a labelled turn. */
    public static boolean isLearnable(TurnSituation then, Message message, Label label) {
        return then.emergency() == null
                && Wording.of(message.text()).letters().length() >= MIN_LETTERS
                && (label.verb() == Verb.RAISE_ALARM || !mayBeDanger(message));
    }

    private static boolean mayBeDanger(Message message) {
        return !message.alarm().isEmpty() || message.dangerSign().isPresent();
    }

    /** Returns the readings with the corrected one first, or unchanged if no correction fits. */
    public List<Interpretation> reweigh(Situation situation, Message message, List<Interpretation> readings) {
        if (examples.isEmpty()) {
            return readings;
        }
        return nearest(situation, message)
                .filter(example -> !isAboutEmergency(situation, readings))
                .filter(example -> example.isAlarm() || !mayBeDanger(message))
                .flatMap(example -> example.read(situation, message).stream())
                .findFirst()
                .map(corrected -> Stream.concat(
                                Stream.of(corrected),
                                readings.stream()
                                        .map(each -> each.withProbability(each.probability() * (1 - PROBABILITY))))
                        .toList())
                .orElse(readings);
    }

    private static boolean isAboutEmergency(Situation situation, List<Interpretation> readings) {
        return situation.emergency() != null
                || situation.confirmation(Confirmation.Kind.DANGER).isPresent()
                || situation.isAskedBy("emergency")
                || readings.stream()
                        .flatMap(reading -> reading.commands().stream())
                        .anyMatch(EmergencyCommand.class::isInstance);
    }

    /** An emergency comes first and counts in every situation, so that no other correction can take it back. */
    private Stream<Example> nearest(Situation situation, Message message) {
        Wording wording = Wording.of(message.written());
        Context context = Context.of(TurnSituations.outline(situation));
        return examples.stream()
                .filter(example -> example.isAlarm() || example.fits(context))
                .filter(example -> example.fits(wording))
                .sorted(Comparator.comparing((Example example) -> !example.isAlarm())
                        .thenComparingInt(example -> example.wording.distanceTo(wording)));
    }

    /** The kind of a situation. */
    private record Context(boolean staff, boolean withStaff, String question, boolean recentTicket) {

        static Context of(TurnSituation situation) {
            List<TurnSituation.Question> questions = Objects.requireNonNullElse(situation.questions(), List.of());
            return new Context(
                    situation.staff(),
                    situation.withStaff(),
                    questions.isEmpty()
                            ? ""
                            : questions.get(0).type() + " " + questions.get(0).subject(),
                    ticketsOf(situation).anyMatch(ticket -> ageOf(ticket).compareTo(RECENT) <= 0));
        }
    }

    private static Stream<TurnSituation.Ticket> ticketsOf(TurnSituation situation) {
        return Stream.ofNullable(situation.tickets()).flatMap(List::stream);
    }

    private static Duration ageOf(TurnSituation.Ticket ticket) {
        return DurationStyle.SIMPLE.parse(ticket.told());
    }

    private record Example(Wording wording, Context context, Label label, TurnSituation.@Nullable Ticket target) {

        static Example of(LabelledTurn turn) {
            Label label = turn.commands().get(0);
            return new Example(
                    Wording.of(turn.message()),
                    Context.of(turn.situation()),
                    label,
                    ticketsOf(turn.situation())
                            .filter(ticket -> ticket.ref().equals(label.target()))
                            .findFirst()
                            .orElse(null));
        }

        boolean isAlarm() {
            return label.verb() == Verb.RAISE_ALARM;
        }

        boolean fits(Context other) {
            return context.equals(other);
        }

        /** Thanks reach nobody, and one other character may make a report of them. */
        boolean fits(Wording other) {
            return label.kind().equals("thanks") ? wording.equals(other) : wording.distanceTo(other) >= 0;
        }

        Optional<Interpretation> read(Situation situation, Message message) {
            Optional<String> number = target == null ? Optional.of("") : ticketLike(target, situation, message);
            return number.flatMap(ticket -> new CommandBuilder(situation, message)
                    .buildCorrected(new Label(label.verb(), label.kind(), ticket, message.text()), PROBABILITY));
        }

        /** Words that name another problem or place than the ticket's are not put on it, because they may be a report. */
        private static Optional<String> ticketLike(TurnSituation.Ticket target, Situation situation, Message message) {
            boolean finished = "resolved".equals(target.status()) || "closed".equals(target.status());
            Duration window = ageOf(target).plus(RECENT);
            PlaceMatch place = message.place();
            boolean namesProblem = place.named()
                    || situation.scripts().ticketScripts().stream()
                            .flatMap(script -> script.head().about().stream())
                            .anyMatch(message.text()::contains);
            List<KnownTicket> numbered = situation.reported().stream()
                    .filter(ticket -> message.text().contains(ticket.number()))
                    .toList();
            return (numbered.isEmpty() ? situation.reported() : numbered)
                    .stream()
                            .filter(ticket -> finished ? ticket.isFinished() : ticket.isOpen())
                            .filter(ticket -> ticket.isToldWithin(window))
                            .filter(ticket -> ticket.isOwn() == (target.relation() == null))
                            .filter(ticket -> !namesProblem || ticket.script().equals(target.script()))
                            .filter(ticket -> !place.named() || isAt(ticket, place))
                            .min(Comparator.comparing(ticket -> !ticket.script().equals(target.script())))
                            .map(KnownTicket::number);
        }

        private static boolean isAt(KnownTicket ticket, PlaceMatch place) {
            return place.places().stream().anyMatch(named -> ticket.isWithin(named.name()));
        }
    }
}
