package org.bandeng.interpreter.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;

/**
 * Chooses the ticket for later words, while somebody talks about both a repair and a private matter. A wrong guess of the model would
 * show the company who has accused it, or leave the repair waiting.
 */
record PrivateFollowUpRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        Optional<KnownTicket> repair = inTalk().filter(this::mayBeWithCompany).findFirst();
        Optional<KnownTicket> secret = inTalk().filter(
                        ticket -> !mayBeWithCompany(ticket) && Secrecy.isPrivate(said.read(ticket.words())))
                .findFirst();
        if (repair.isEmpty() || secret.isEmpty() || inTalk().anyMatch(ticket -> said.contains(ticket.number()))) {
            return decision;
        }
        return decision.flatMap(command -> placed(command, repair.get(), secret.get()));
    }

    private Stream<Command> placed(Command command, KnownTicket repair, KnownTicket secret) {
        if (command instanceof FollowUpCommand.Urge urge && urge.ticket().equals(secret) && !Secrecy.isPrivate(said)) {
            return Stream.of(
                    said.isShort() && !said.has(Cue.COMPLAINT) ? new FollowUpCommand.Urge(repair, urge.words()) : urge);
        }
        if (!(command instanceof FollowUpCommand.Comment comment)
                || !(comment.ticket().equals(secret) || comment.ticket().equals(repair))) {
            return Stream.of(command);
        }
        boolean forVisit = comment.reply().equals("visit-time") && !Secrecy.isPrivate(said);
        boolean aboutRepair = comment.ticket().equals(repair)
                && !comment.reply().equals("anonymous")
                && (said.statesFault()
                        || said.hasPersonalData()
                        || turn.namesThingOf(said, repair)
                        || repair.lastWord() == KnownTicket.LastWord.ASSIGNEES);
        return Stream.of(new FollowUpCommand.Comment(
                forVisit || aboutRepair ? repair : secret, comment.reply(), comment.words()));
    }

    private Stream<KnownTicket> inTalk() {
        return situation.reported().stream()
                .filter(ticket -> ticket.isOpen() && ticket.isOwn() && ticket.isInTalk() && !ticket.urgent());
    }

    private boolean mayBeWithCompany(KnownTicket ticket) {
        return turn.as(AccusationRule::new).mayBeWithCompany(ticket);
    }
}
