package org.bandeng.interpreter.reading;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.DeadlineProtest;
import org.bandeng.nlu.danger.Triage;

/**
 * Finds the report that a danger belongs to: 电梯坏了, then 里面有人. An unrelated danger belongs to none, or the repair would end
 * with the rescue.
 *
 * @param kind the kind of danger
 */
record DangerSubject(Situation situation, String kind, Input.Words words, MessageReader reader) {

    private static final String UTILITIES = "water-power-gas-heating";

    /** The categories whose problems can grow into each kind of danger. */
    private static final Map<String, Set<String>> GROWS_FROM = Map.of(
            "lift", Set.of("elevator"),
            "gas", Set.of(UTILITIES),
            "water", Set.of(UTILITIES, "road-drainage"),
            "electric", Set.of(UTILITIES, "lighting", "ev-charging"),
            "fire", Set.of(UTILITIES, "ev-charging", "security-fire"),
            "manhole", Set.of("road-drainage"),
            "collapse",
                    Set.of(
                            "road-drainage",
                            "facilities",
                            HomeRepair.CATEGORY,
                            "greening",
                            "security-fire",
                            "illegal-building"));

    /** Neighbours may follow a repair, and must not learn of these. */
    private static final Set<String> PERSONAL = Set.of("suicide", "crime", "missing");

    /** Returns the sender's open ticket that becomes the emergency. */
    Optional<KnownTicket> ticket() {
        return situation.ownOpenTickets().stream()
                .filter(ticket -> !ticket.urgent() && isAt(ticket))
                .filter(ticket -> growsFrom(ticket.script()) || isUrgingFor(ticket))
                .findFirst();
    }

    /** Returns the first words of the unfinished report, which the emergency's ticket must not lose. */
    Optional<String> opening() {
        return situation
                .dialogQuestion()
                .filter(asked -> situation.isTakingReport() && (growsFrom(asked.script()) || isBareCry()))
                .map(OpenQuestion.OfDialog::opening)
                .filter(opening -> !opening.isBlank() && !words.text().contains(opening));
    }

    private boolean isAt(KnownTicket ticket) {
        PlaceMatch place = words.place();
        boolean recent = ticket.isInTalk();
        if (!place.named()) {
            return recent;
        }
        // A complaint about the whole compound must not end with a rescue in one building.
        if (!place.isOne()
                || ticket.placeId() == null
                || KnownPlace.of(reader, ticket).isVague()
                || !ticket.isAt(place.one().name())) {
            return false;
        }
        boolean sameThing = namedThings(ticket.script()).anyMatch(ticket.words()::contains);
        // The ticket keeps its finer place, and a danger in the building must not send rescuers to one flat.
        boolean narrows = !place.one().name().startsWith(ticket.place());
        return narrows ? recent && sameThing && !isFlatOrBay(ticket.place()) : recent || sameThing;
    }

    private static boolean isFlatOrBay(String place) {
        return Character.isDigit(place.charAt(place.length() - 1));
    }

    private Stream<String> namedThings(String script) {
        return situation.scripts().named(script).stream()
                .filter(Script::asksForPlace)
                .flatMap(report -> report.head().about().stream())
                .filter(words.text()::contains);
    }

    private boolean growsFrom(String script) {
        boolean named = namedThings(script).findAny().isPresent();
        return !isPersonal()
                && (named || GROWS_FROM.getOrDefault(kind, Set.of()).contains(script));
    }

    /** A cry that names no danger goes on with a problem that cannot wait, or protests against its deadline. */
    private boolean isUrgingFor(KnownTicket ticket) {
        return isBareCry()
                && ticket.isInTalk()
                && (ticket.today()
                        || DeadlineProtest.in(
                                        words.text(), reader.understanding().analyses())
                                != DeadlineProtest.NONE);
    }

    private boolean isBareCry() {
        return kind.equals("help") && !isPersonal();
    }

    private boolean isPersonal() {
        return PERSONAL.contains(kind)
                || Triage.isPersonal(words.text(), reader.understanding().analyses());
    }
}
