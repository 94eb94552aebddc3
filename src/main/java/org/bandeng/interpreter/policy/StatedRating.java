package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.RatingParser;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** A score beside a comment counts although something else was guessed, if only one ticket waits for a rating. So does the comment after it. */
record StatedRating(Situation situation, Message message) {

    private static final Pattern PERSISTS = Pattern.compile("还是|还[不没在]|仍然|依然");

    List<Command> applyTo(List<Command> guessed) {
        if (isRemark(guessed)) {
            return List.of(new DialogCommand.Answer(message.words()));
        }
        return ratingIn(message.words())
                .filter(rate -> guessed.stream().allMatch(command -> replaces(rate, command)))
                .map(rate -> List.<Command>of(rate))
                .orElseGet(() -> guessed.stream().map(this::inClause).toList());
    }

    /** A low rating has reopened the ticket, so what follows the question 哪里没办好 has nothing left to urge. It is the comment. */
    private boolean isRemark(List<Command> guessed) {
        return situation.isAskedBy("survey")
                && guessed.stream().anyMatch(command -> command instanceof FollowUpCommand)
                && guessed.stream()
                        .allMatch(command -> command instanceof DialogCommand.Answer
                                || (command instanceof FollowUpCommand about
                                        && isFault(about)
                                        && about.ticket().rated()
                                        && about.ticket().isOpen()));
    }

    private static boolean isFault(Command command) {
        return command instanceof FollowUpCommand.NotFixed
                || command instanceof FollowUpCommand.Complain
                || command instanceof FollowUpCommand.Urge;
    }

    private Command inClause(Command command) {
        return command instanceof FollowUpCommand.NotFixed notFixed
                ? ratingIn(notFixed.words())
                        .filter(rate -> replaces(rate, command))
                        .map(Command.class::cast)
                        .orElse(command)
                : command;
    }

    private Optional<FollowUpCommand.Rate> ratingIn(Input.Words words) {
        List<KnownTicket> surveyed = situation.reported().stream()
                .filter(ticket -> ticket.surveyed() != null)
                .toList();
        String text = awaitsOtherAnswer() ? words.text() : RatingParser.withUnit(words.text());
        String remark = RatingParser.remark(text);
        return RatingParser.parse(text).stream()
                .filter(score -> surveyed.size() == 1 && !remark.isEmpty())
                .mapToObj(score -> new FollowUpCommand.Rate(surveyed.get(0), score, true, remark, words))
                .findFirst();
    }

    private boolean awaitsOtherAnswer() {
        return situation.dialogQuestion().isPresent()
                || situation.question(OpenQuestion.Source.CONFIRMATION).isPresent();
    }

    /** A good rating would close a ticket that is not fixed, and no rating may swallow another matter. */
    private boolean replaces(FollowUpCommand.Rate rate, Command command) {
        if (command instanceof FollowUpCommand about && !about.ticket().equals(rate.ticket())) {
            return false;
        }
        boolean low = rate.score() < GuessRules.LOWEST_GOOD_SCORE;
        if (isFault(command) || command instanceof FollowUpCommand.Rate) {
            return low;
        }
        if (awaitsOtherAnswer() || situation.sender().withStaff()) {
            return false;
        }
        boolean persists = PERSISTS.matcher(rate.remark()).find();
        if (command instanceof FollowUpCommand.Comment || command instanceof GeneralCommand.Unclear) {
            return low || !persists;
        }
        return low
                && persists
                && Clauses.of(rate.remark()).size() == 1
                && !message.words(rate.remark()).analysis().place().named();
    }
}
