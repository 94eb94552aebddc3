package org.bandeng.interpreter.policy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.Interpretation;

/**
 * The interpretations of one message.
 *
 * @param all the best first
 */
record Readings(List<Interpretation> all) {

    Optional<Interpretation> best() {
        return all.stream().findFirst();
    }

    /** Returns the readings that remain when the best one has turned out not to apply. */
    Readings withoutBest() {
        Interpretation first = all.get(0);
        double left = first.isExact() || first.chosen() ? 1 : Math.max(1 - first.probability(), Double.MIN_NORMAL);
        return new Readings(all.subList(1, all.size())).scaledBy(left);
    }

    /** Drops the guesses that are only about another ticket than the one whose number the message names. */
    Readings about(KnownTicket named) {
        Readings kept = where(reading -> reading.isExact()
                || !reading.commands().stream()
                        .allMatch(command -> command instanceof FollowUpCommand about
                                && !about.ticket().equals(named)));
        double left = Math.max(1 - (total() - kept.total()), Double.MIN_NORMAL);
        return kept.all.isEmpty() || kept.all.size() == all.size() || all.get(0).isExact() ? this : kept.scaledBy(left);
    }

    /** Puts the best of some of the readings first. */
    @SuppressWarnings("ReferenceEquality") // Comparing readings would build their commands.
    Readings preferring(Readings some) {
        Interpretation chosen = some.best().orElse(null);
        return chosen == null || chosen == all.get(0)
                ? this
                : new Readings(Stream.concat(Stream.of(chosen), all.stream().filter(each -> each != chosen))
                        .toList());
    }

    private Readings scaledBy(double left) {
        return new Readings(all.stream()
                .map(each -> each.withProbability(Math.min(1, each.probability() / left)))
                .toList());
    }

    /** Returns the probability that the message holds a command of one of these types. */
    double probabilityOf(Class<?>... types) {
        return probabilityOf(command -> command.is(types));
    }

    double probabilityOf(Predicate<Command> wanted) {
        return counted()
                .where(reading -> reading.commands().stream().anyMatch(wanted))
                .total();
    }

    double probabilityOf(Verb verb) {
        return labelled(label -> label.verb() == verb).total();
    }

    double ofReport() {
        return labelled(Label::isReport).total();
    }

    /** Returns how much of the probability the readings with such a label have. */
    double shareOf(Predicate<Label> wanted) {
        return labelled(wanted).total() / Math.max(counted().total(), Double.MIN_NORMAL);
    }

    /** Returns whether the best reading is a language model's choice. */
    boolean isChosen() {
        return best().filter(Interpretation::chosen).isPresent();
    }

    /** The guesses behind a language model's choice count only once its handler has declined. */
    private Readings counted() {
        return isChosen() ? where(Interpretation::chosen) : this;
    }

    /** Returns the readings that have such a label. */
    Readings labelled(Predicate<Label> wanted) {
        return counted().where(reading -> reading.labels().stream().anyMatch(wanted));
    }

    Readings where(Predicate<Interpretation> wanted) {
        return new Readings(all.stream().filter(wanted).toList());
    }

    double total() {
        return all.stream().mapToDouble(Interpretation::probability).sum();
    }

    /** Returns the command, and the same one for each other ticket whose share of the probability is within the margin. */
    List<Command> rivals(Command command, double margin) {
        if (ticketOf(command).isEmpty()) {
            return List.of(command);
        }
        Map<String, Command> byTicket = new LinkedHashMap<>(Map.of(ticketOf(command), command));
        all.stream()
                .flatMap(reading -> reading.commands().stream())
                .filter(other -> other.getClass() == command.getClass()
                        && !ticketOf(other).isEmpty())
                .forEach(other -> byTicket.putIfAbsent(ticketOf(other), other));
        double least = probabilityWithTicket(command) - margin * probabilityOf(command.getClass());
        return byTicket.values().stream()
                .filter(each -> probabilityWithTicket(each) >= least)
                .toList();
    }

    private double probabilityWithTicket(Command command) {
        return probabilityOf(other ->
                other.getClass() == command.getClass() && ticketOf(other).equals(ticketOf(command)));
    }

    private static String ticketOf(Command command) {

        return command instanceof FollowUpCommand about ? about.ticket().number() : "";
    }
}
