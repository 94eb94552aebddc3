package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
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

    /** So many letters hold 怎么还没人来, but name nobody. */
    private static final int BARE = 6;

    private static final List<String> VISIT_STEPS = List.of("visit-time", "visit-yes", "visit-no");

    Decision apply() {
        Optional<KnownTicket> repair = inTalk().filter(this::mayBeWithCompany).findFirst();
        Optional<KnownTicket> secret = inTalk().filter(
                        ticket -> !mayBeWithCompany(ticket) && Secrecy.isPrivate(said.read(ticket.words())))
                .findFirst();
        if (repair.isEmpty() || secret.isEmpty() || inTalk().anyMatch(ticket -> said.contains(ticket.number()))) {
            return decision;
        }
        boolean forBoth = decision.named().toList().containsAll(List.of(repair.get(), secret.get()));
        return forBoth ? decision : decision.map(command -> placed(command, repair.get(), secret.get()));
    }

    private Command placed(Command command, KnownTicket repair, KnownTicket secret) {
        if (command instanceof FollowUpCommand.Urge urge && urge.ticket().equals(secret) && isPlainUrge()) {
            // Even a few words may name the private matter.
            return new FollowUpCommand.Urge(repair, Input.Words.of(""));
        }
        if (command instanceof FollowUpCommand.Comment comment
                && List.of(repair, secret).contains(comment.ticket())) {
            return new FollowUpCommand.Comment(
                    isAboutRepair(comment, repair) ? repair : secret, comment.reply(), comment.words());
        }
        return command;
    }

    private boolean isPlainUrge() {
        return said.length() <= BARE && !said.has(Cue.COMPLAINT) && !Secrecy.isPrivate(said);
    }

    private boolean isAboutRepair(FollowUpCommand.Comment comment, KnownTicket repair) {
        if (comment.reply().equals("visit-time")) {
            // The community also makes visits, and may just have asked for a time.
            return !Secrecy.isPrivate(said)
                    && (comment.ticket().equals(repair)
                            || comment.ticket().lastWord() != KnownTicket.LastWord.ASSIGNEES);
        }
        return comment.ticket().equals(repair)
                && !comment.reply().equals("anonymous")
                && (said.statesFault()
                        || said.hasPersonalData()
                        || mayBeAboutVisit()
                        || turn.namesThingOf(said, repair)
                        || repair.lastWord() == KnownTicket.LastWord.ASSIGNEES);
    }

    /** Earlier rules turn a doubtful step of an appointment into a plain comment. */
    private boolean mayBeAboutVisit() {
        return !Secrecy.isPrivate(said)
                && (said.has(Cue.REPAIRER)
                        || turn.readings().shareOf(label -> VISIT_STEPS.contains(label.kind()))
                                >= Thresholds.MAYBE_REPORT);
    }

    private Stream<KnownTicket> inTalk() {
        return situation.reported().stream()
                .filter(ticket -> ticket.isOpen() && ticket.isOwn() && ticket.isInTalk() && !ticket.urgent());
    }

    private boolean mayBeWithCompany(KnownTicket ticket) {
        return turn.as(AccusationRule::new).mayBeWithCompany(ticket);
    }
}
