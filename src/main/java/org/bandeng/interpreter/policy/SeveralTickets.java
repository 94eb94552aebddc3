package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Reads what a resident says about the tickets of one conversation together: that they are one matter, or that all are meant. */
record SeveralTickets(Situation situation, Message message, ProblemReader problems) {

    /** Tickets that the sender has heard of within this time belong to one conversation. */
    static final Duration ONE_CONVERSATION = Duration.ofHours(3);

    /** Returns the merge of two tickets that the words, or a sure guess, call one matter. */
    Optional<Decision> merge(Decision decision) {
        boolean guessed = decision.commands().stream().anyMatch(FollowUpCommand.SameProblem.class::isInstance);
        boolean stated = problems.has("one-matter", message.text());
        boolean wonders = problems.has("two-tickets", message.text()) && problems.has("why", message.text());
        if (situation.isTakingReport() || situation.sender().withStaff() || !(guessed || stated || wonders)) {
            return Optional.empty();
        }
        Optional<Decision> merge = pair().filter(any -> !problems.has("not-same", message.text()) && !isQuestion())
                .filter(any -> !problems.has("not-these", message.text()))
                .filter(pair ->
                        stated || !(problems.has("thanks", message.text()) || areTwoThings(pair.get(0), pair.get(1))))
                .filter(this::namesNoOtherProblem)
                .map(pair -> Decision.Execute.of(new FollowUpCommand.Merge(pair.get(0), pair.get(1), message.words())));
        // Outside a report there is none to drop, so a guess that merges nothing only passes the words on.
        return merge.or(() -> Optional.of(MatterRules.withCommands(decision, commands -> commands.stream()
                        .map(command -> command instanceof FollowUpCommand.SameProblem same
                                ? FollowUpCommand.Comment.plain(same.ticket(), message.words())
                                : command)
                        .toList()))
                .filter(any -> guessed));
    }

    private boolean isQuestion() {
        List<String> clauses = Clauses.of(message.text());
        return clauses.stream()
                .filter(clause -> clauses.size() == 1 || problems.has("one-matter", clause))
                .anyMatch(clause -> clause.endsWith("吗")
                        || message.text().contains(clause + "？")
                        || message.text().contains(clause + "?"));
    }

    /** 就一个事，电梯坏了 only announces a report. */
    private boolean namesNoOtherProblem(List<KnownTicket> pair) {
        return problems.concreteIn(message.text()).stream()
                .allMatch(problem -> pair.stream().anyMatch(problem::isOf));
    }

    /** Returns the ticket that stays and its duplicate. Of more than two, those of one category are meant. Two places need two. */
    private Optional<List<KnownTicket>> pair() {
        List<KnownTicket> recent = recent();
        List<KnownTicket> candidates = recent.size() == 2
                ? recent
                : recent.stream()
                        .filter(one -> recent.stream()
                                .anyMatch(other ->
                                        !other.equals(one) && other.script().equals(one.script())))
                        .toList();
        Comparator<KnownTicket> staying = Comparator.comparing(
                        (KnownTicket ticket) -> ticket.status() != KnownTicket.Status.ACCEPTED)
                .thenComparing(ticket -> !problems.isConcrete(ticket))
                .thenComparing(ticket -> ticket.place().isEmpty())
                .thenComparing(ticket -> ticket.number().length())
                .thenComparing(KnownTicket::number);
        return Optional.of(candidates.stream().sorted(staying).toList())
                .filter(pair -> pair.size() == 2 && pair.get(0).isAt(pair.get(1).place()));
    }

    /** A guess never ends the ticket of a lift for that of a lamp. */
    private boolean areTwoThings(KnownTicket one, KnownTicket other) {
        return problems.isConcrete(one)
                && problems.isConcrete(other)
                && situation.scripts().named(one.script()).stream()
                        .anyMatch(script -> new ProblemReader.Problem(one.words(), script).differsFrom(other));
    }

    private List<KnownTicket> recent() {
        return situation.ownOpenTickets().stream()
                .filter(ticket -> !ticket.urgent() && ticket.isToldWithin(ONE_CONVERSATION))
                .toList();
    }

    /** Returns the earlier wish for each listed ticket, if the bot has asked which is meant and the answer is "both". */
    Optional<Decision> answerForAll() {
        DialogFrame asking = situation.dialog().top();
        if (asking == null
                || !situation.isAskedBy("which-ticket")
                || situation
                        .dialogQuestion()
                        .filter(asked -> asked.type().equals("ticket"))
                        .isEmpty()
                || !(meansAll() || situation.texts().isListed("every", message.text()))) {
            return Optional.empty();
        }
        String reply = asking.answers().getOrDefault("reply", Answer.NOTHING).value();
        List<Command> commands = asking.offered().stream()
                .flatMap(offered -> situation.ticket(offered.value()).stream())
                .flatMap(ticket -> command(reply, ticket, asking.opening()).stream())
                .toList();
        return commands.isEmpty() ? Optional.empty() : Optional.of(new Decision.Execute(commands));
    }

    /** Nothing that ends, moves or rates a ticket is done for several at once. */
    private static Optional<Command> command(String reply, KnownTicket ticket, Input.Words words) {
        return Optional.ofNullable(
                switch (reply) {
                    case "urge" -> new FollowUpCommand.Urge(ticket, words);
                    case "today" -> new FollowUpCommand.RaisePriority(ticket, words);
                    case "complain" -> new FollowUpCommand.Complain(ticket, words);
                    case "undone" -> ticket.isOpen() ? new FollowUpCommand.Urge(ticket, words) : null;
                    case "words", "detail", "anonymous", "visit-time" ->
                        new FollowUpCommand.Comment(ticket, reply, words);
                    default -> null;
                });
    }

    private boolean meansAll() {
        return problems.has("both", message.text()) && !message.text().contains("都不");
    }

    /** Applies a wish to all tickets if the words say so. */
    Decision forAll(Decision decision) {
        List<Command> commands = MatterRules.meant(decision);
        if (decision instanceof Decision.Confirm
                || commands.size() != 1
                || !(commands.get(0) instanceof FollowUpCommand wish)) {
            return decision;
        }
        List<KnownTicket> tickets = meansAll() ? allMeant() : List.of();
        if (tickets.size() < 2) {
            return decision;
        }
        if (wish instanceof FollowUpCommand.ShowStatus) {
            return Decision.Execute.of(new GeneralCommand.ListTickets(wish.words()));
        }
        List<Command> each = tickets.stream()
                .flatMap(ticket -> wish instanceof FollowUpCommand.Schedule
                        ? Stream.empty()
                        : command(wish.reply(), ticket, wish.words()).stream())
                .toList();
        return each.isEmpty() ? decision : new Decision.Execute(each);
    }

    private List<KnownTicket> allMeant() {
        List<KnownTicket> open = situation.ownOpenTickets().stream()
                .filter(ticket -> !ticket.urgent())
                .toList();
        return open.size() == 2 ? open : recent();
    }
}
