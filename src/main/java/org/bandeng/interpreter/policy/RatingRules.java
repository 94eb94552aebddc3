package org.bandeng.interpreter.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** The rules that decide whether words are a rating. */
record RatingRules(Turn turn, Situation situation, Clause said, Decision decision) {

    /** A score beside a comment counts although something else was guessed, if only one ticket waits for a rating. So does the comment after it. */
    Decision stated() {
        if (isRemark()) {
            return Decision.of(new DialogCommand.Answer(said.words()));
        }
        return ratingIn(said)
                .filter(rate -> decision.all(command -> replaces(rate, command)))
                .map(rate -> Decision.of(rate))
                .orElseGet(() -> decision.map(this::inClause));
    }

    /** A rating that its author disowns must not stand, whatever was guessed. Unless they name the new one, the survey asks for it. */
    Decision takenBack() {
        Verdict verdict = new Verdict(said);
        Optional<KnownTicket> rated = ticketOfRating();
        if (rated.isEmpty()
                || !verdict.takesRatingBack()
                || turn.startsReport()
                || (!rated.get().isFinished() && verdict.deniesGoodScore())
                || (verdict.namesNewScore()
                        && decision.each(FollowUpCommand.Rate.class).anyMatch(rate -> rate.score() > 0))) {
            return decision;
        }
        Command askAgain = new FollowUpCommand.Rate(rated.get(), 0, false, "", said.words());
        return Decision.of(askAgain)
                .withCommands(Stream.concat(
                                Stream.of(askAgain),
                                decision.commands().stream()
                                        .filter(command -> isAboutSomethingElse(command, rated.get())))
                        .toList());
    }

    /** Without a rating to take back, the 1 in 我以为1分是最高的 must not become one. */
    private Optional<KnownTicket> ticketOfRating() {
        boolean askedForScore = situation.isAskedBy("survey")
                && situation.isAsking(asked -> asked.type().equals("rating"));
        return situation.reported().stream()
                .filter(ticket -> ticket.surveyed() == null ? ticket.rated() && !askedForScore : askedForScore)
                .min(Comparator.comparing(KnownTicket::told))
                .or(() -> decision.each(FollowUpCommand.Rate.class)
                        .map(FollowUpCommand.Rate::ticket)
                        .findFirst());
    }

    private static boolean isAboutSomethingElse(Command command, KnownTicket rated) {
        return command instanceof FollowUpCommand about
                ? !about.ticket().equals(rated)
                : command.is(GeneralCommand.RequestPerson.class, GeneralCommand.Ask.class, EmergencyCommand.class);
    }

    /** A low rating has reopened the ticket, so what follows the question 哪里没办好 has nothing left to urge. It is the comment. */
    private boolean isRemark() {
        return situation.isAskedBy("survey")
                && decision.has(FollowUpCommand.class)
                && decision.all(command -> command instanceof DialogCommand.Answer
                        || (command instanceof FollowUpCommand about
                                && isFault(about)
                                && about.ticket().rated()
                                && about.ticket().isOpen()));
    }

    private static boolean isFault(Command command) {
        return command.is(FollowUpCommand.NotFixed.class, FollowUpCommand.Complain.class, FollowUpCommand.Urge.class);
    }

    private Command inClause(Command command) {
        return command instanceof FollowUpCommand.NotFixed notFixed
                ? ratingIn(said.read(notFixed.words()))
                        .filter(rate -> replaces(rate, command))
                        .map(Command.class::cast)
                        .orElse(command)
                : command;
    }

    private Optional<FollowUpCommand.Rate> ratingIn(Clause clause) {
        List<KnownTicket> surveyed = situation.surveyed();
        return surveyed.size() != 1
                ? Optional.empty()
                : new Verdict(clause)
                        .rating(!awaitsOtherAnswer())
                        .map(rating -> new FollowUpCommand.Rate(
                                surveyed.get(0), rating.score(), true, rating.remark(), clause.words()));
    }

    private boolean awaitsOtherAnswer() {
        return turn.isAsked() || situation.confirmation().isPresent();
    }

    /** A good rating would close a ticket that is not fixed, and no rating may swallow another matter. */
    private boolean replaces(FollowUpCommand.Rate rate, Command command) {
        if (command instanceof FollowUpCommand about && !about.ticket().equals(rate.ticket())) {
            return false;
        }
        boolean low = rate.score() < ThresholdRule.LOWEST_GOOD_SCORE;
        if (isFault(command) || command instanceof FollowUpCommand.Rate) {
            return low;
        }
        if (awaitsOtherAnswer() || turn.withStaff()) {
            return false;
        }
        Clause remark = said.read(rate.remark());
        if (command.is(FollowUpCommand.Comment.class, GeneralCommand.Unclear.class)) {
            return low || !remark.has(Cue.PERSISTS);
        }
        return low
                && remark.has(Cue.PERSISTS)
                && remark.parts().size() == 1
                && !remark.place().named();
    }

    /** A bare answer belongs to the last question that reached the person. After a clerk's question, 2 may count keys. */
    Decision clerksAnswer() {
        boolean clerkAskedLast =
                situation.sender().clerkSinceSurvey() && turn.message().tap().isEmpty() && !awaitsOtherAnswer();
        if (!clerkAskedLast || !isTakenForVerdict()) {
            return decision;
        }
        // Once the lease has ended, the clerk has to be called back.
        Command toClerk =
                turn.withStaff() ? new GeneralCommand.MessageToStaff() : new GeneralCommand.PassOn("passed-on-brief");
        return decision.meant()
                .map(command ->
                        command.is(FollowUpCommand.Rate.class, FollowUpCommand.NotFixed.class) ? toClerk : command);
    }

    private boolean isTakenForVerdict() {
        Verdict verdict = new Verdict(said);
        return decision.meant().has(FollowUpCommand.Rate.class)
                ? !verdict.isWordedAsRating()
                : decision.meant().has(FollowUpCommand.NotFixed.class) && verdict.isBareAnswer();
    }
}
