package org.bandeng.conversation.correction;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.learned.TurnSituations;
import org.bandeng.interpreter.reading.CommandBuilder;

/**
 * Lists the corrections that make sense for a message. Pure.
 *
 * @param now the resident's present situation
 */
public record CorrectionMenu(InterpretedMessage stored, Situation now, Message message) {

    private static final int MAX_TICKETS = 3;

    /** Returns the commands that can be carried out now, and that neither the bot nor staff have carried out. */
    public List<CommandSummary> options() {
        CommandBuilder builder = new CommandBuilder(now, message);
        return Stream.concat(general(), tickets().flatMap(this::about))
                .filter(option -> !isDone(option))
                .filter(option ->
                        builder.buildCorrected(option.label(message.text()), 1).isPresent())
                .toList();
    }

    private Stream<CommandSummary> general() {
        List<Verb> verbs = new ArrayList<>(List.of(Verb.ASK, Verb.SET_CONTACT, Verb.REQUEST_PERSON, Verb.RAISE_ALARM));
        if (message.words().analysis().place().named()) {
            verbs.add(1, Verb.SET_HOME);
        }
        if (tickets().findAny().isEmpty()) {
            verbs.add(1, Verb.COMPLAIN);
        }
        if (isStillAsked()) {
            verbs.add(0, Verb.ANSWER);
        }
        return Stream.of(
                        Stream.of(CommandSummary.of(Verb.START, "", ""), CommandSummary.of(Verb.START, "today", "")),
                        verbs.stream().map(verb -> CommandSummary.of(verb, "", "")),
                        Stream.of(CommandSummary.of(Verb.START, "thanks", "")))
                .flatMap(options -> options);
    }

    private boolean isStillAsked() {
        return now.dialogQuestion().isPresent()
                && Objects.equals(
                        stored.interpretation().situation().questions(),
                        TurnSituations.outline(now).questions());
    }

    /** A message cannot be about a ticket that came after it. */
    private Stream<KnownTicket> tickets() {
        return Stream.ofNullable(stored.interpretation().situation().tickets())
                .flatMap(List::stream)
                .map(TurnSituation.Ticket::ref)
                .distinct()
                .flatMap(number -> now.ticket(number).stream())
                .filter(ticket -> ticket.isOpen() || ticket.isFinished())
                .limit(MAX_TICKETS);
    }

    private Stream<CommandSummary> about(KnownTicket ticket) {
        List<Verb> verbs = new ArrayList<>(
                List.of(Verb.COMMENT, ticket.isOpen() ? Verb.URGE : Verb.NOT_FIXED, Verb.COMPLAIN, Verb.ASK_ABOUT));
        if (ticket.isOpen() && ticket.isOwn() && !isEmergency(ticket)) {
            verbs.addAll(List.of(Verb.FIXED, Verb.WITHDRAW));
        }
        return verbs.stream()
                .map(verb -> new CommandSummary(
                        verb, verb == Verb.ASK_ABOUT ? "other" : "", ticket.number(), ticket.title(), false));
    }

    /** Staff end an emergency on its ticket, where they see all of it. */
    private boolean isEmergency(KnownTicket ticket) {
        return now.scripts().named(ticket.script()).stream()
                .anyMatch(script -> script.head().events().contains("emergency"));
    }

    /** A second report of the same words would be a duplicate, whatever its priority. */
    private boolean isDone(CommandSummary option) {
        // An earlier correction has removed a report that had no ticket yet, so staff must be able to bring it back.
        boolean removed = !stored.corrections().isEmpty() && stored.ticketId() == null;
        return Stream.concat(
                        stored.interpretation().commands().stream().filter(done -> !(removed && done.opensReport())),
                        stored.corrections().stream())
                .anyMatch(done -> !done.asked()
                        && (done.code().equals(option.code()) || (done.opensReport() && option.opensReport())));
    }
}
