package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/**
 * Keeps the words that answer a survey as its remark. They tell of repairs and faults, so a model easily reads them as a report. If they
 * may be one, the reply offers 另一件事, and staff read them in case the resident never takes the offer.
 */
record RemarkRule(Turn turn, Situation situation, Clause said, Decision decision) {

    /** The questions about a ticket that the bot may leave to staff. */
    private static final Set<String> FOR_STAFF = Set.of("question", "other", "cost", "who");

    /** Unlike words beside a note, it ranks with those who wait for a person. */
    static final Command AS_REQUEST = new GeneralCommand.PassOn("passed-on-brief");

    private static final double MAYBE_NOT_FIXED = 0.2;

    Decision apply() {
        Decision kept = withRemark();
        if (kept.has(GeneralCommand.PassOn.class)) {
            return kept;
        }
        if (asksAboutFinishedWork()) {
            return kept.withLast(GeneralCommand.PassOn.BESIDE_NOTE);
        }
        return mayNotBeAboutTheRepair() || contradictsGoodRating() ? kept.withLast(AS_REQUEST) : kept;
    }

    /** 不满意 after a 5 changes no rating, but the resident may have misread the scale, so a person asks them. */
    private boolean contradictsGoodRating() {
        return !turn.withStaff()
                && !decision.has(FollowUpCommand.Rate.class)
                && situation.reported().stream().anyMatch(ticket -> ticket.rated() && ticket.isFinished())
                && new Verdict(said).isDissatisfied();
    }

    private Decision withRemark() {
        Command remark = remark().orElse(null);
        if (remark == null || (!turn.startsReport() && remark.isNote())) {
            return decision;
        }
        if (turn.startsReport() && (turn.isChosen() || isClearReport() || Secrecy.isPrivate(said))) {
            // The question for a score would keep the report waiting.
            return decision.flatMap(command -> Stream.of(
                    command instanceof FollowUpCommand.Fixed fixed
                                    && fixed.ticket().awaitsVerdict()
                            ? FollowUpCommand.Comment.plain(fixed.ticket(), fixed.words())
                            : command));
        }
        return keeping(remark);
    }

    /** Puts the remark in the place of what a model has made of its words. */
    private Decision keeping(Command remark) {
        List<Command> others = decision.commands().stream()
                .filter(command -> !isReplaced(command))
                .toList();
        if (others.size() == decision.commands().size() && !isAlsoTheRemark(remark)) {
            return decision;
        }
        Decision kept = decision.withCommands(
                Stream.concat(Stream.of(remark), others.stream()).toList());
        // A low score has called staff already.
        boolean read = turn.withStaff()
                || kept.has(GeneralCommand.PassOn.class)
                || (remark instanceof FollowUpCommand.Rate rate && rate.score() < ThresholdRule.LOWEST_GOOD_SCORE);
        // What may be a matter for today, or a repair that has failed, must not rank with chatter.
        boolean pressing = (said.today().isPresent() && !said.has(Cue.REPAIRED))
                || turn.readings().probabilityOf(Verb.NOT_FIXED) >= MAYBE_NOT_FIXED;
        Command passOn = pressing ? AS_REQUEST : GeneralCommand.PassOn.BESIDE_NOTE;
        return !read && readsLikeReport() ? kept.withLast(passOn) : kept;
    }

    /** A doubt or a reproach about the rated ticket gets its own reply, and still answers the question for a remark. */
    private boolean isAlsoTheRemark(Command remark) {
        return remark instanceof DialogCommand.Answer
                && !turn.isExact()
                && !said.isListed("not-fixed")
                && decision.only() instanceof FollowUpCommand about
                && about.ticket().rated()
                && !about.is(FollowUpCommand.Withdraw.class, FollowUpCommand.Restore.class);
    }

    /** The reply promises an answer, but a finished ticket is in no list that staff work through: 没修好我怎么评价. */
    private boolean asksAboutFinishedWork() {
        return decision.only() instanceof FollowUpCommand about
                && FOR_STAFF.contains(about.reply())
                && about.ticket().isFinished()
                && !said.hasFaqEntry()
                && !turn.withStaff();
    }

    /** The bot will ask whether the repair has failed. If it is another problem, a no or silence would leave it on a finished ticket. */
    private boolean mayNotBeAboutTheRepair() {
        return !turn.withStaff()
                && !turn.startsReport()
                && !said.isListed("not-fixed")
                && !(decision instanceof Decision.Clarify)
                && decision.each(FollowUpCommand.NotFixed.class)
                        .anyMatch(doubt -> !doubt.sure()
                                && doubt.ticket().isFinished()
                                && (said.parts().size() > 1
                                        || (said.statesFault()
                                                && Problems.isUnlike(
                                                        said, doubt.ticket().script()))));
    }

    /** Returns whether the final decision has kept words as a remark that may be a matter of their own. */
    boolean keepsPossibleReport() {
        return turn.hasFreeWords()
                && !turn.startsReport()
                && remark().filter(remark -> decision.has(remark.getClass())).isPresent()
                && readsLikeReport();
    }

    /** Returns the command that stores the words, if they answer a survey. */
    private Optional<Command> remark() {
        if (turn.subjects().isTaken()
                || decision.has(EmergencyCommand.class)
                || decision.mayDecline()
                || decision instanceof Decision.Clarify) {
            return Optional.empty();
        }
        if (situation.isAskedBy("survey")
                && situation.isAsking(asked -> asked.isForText() && asked.age().compareTo(KnownTicket.ONE_TALK) <= 0)) {
            return Optional.<Command>of(new DialogCommand.Answer(said.words()))
                    .filter(any -> !decision.has(FollowUpCommand.Rate.class));
        }
        return withScore().or(this::praise);
    }

    private Optional<Command> withScore() {
        Optional<Verdict.Rating> stated = new Verdict(said).rating(true);
        return decision.each(FollowUpCommand.Rate.class)
                .filter(rate -> rate.score() > 0 && rate.ticket().surveyed() != null)
                .findFirst()
                .or(() -> stated.filter(any -> turn.startsReport() && new Verdict(said).isWordedAsRating())
                        .flatMap(rating -> surveyed()
                                .map(ticket ->
                                        new FollowUpCommand.Rate(ticket, rating.score(), true, "", said.words()))))
                .map(rate -> new FollowUpCommand.Rate(
                        rate.ticket(),
                        rate.score(),
                        rate.stated(),
                        stated.map(Verdict.Rating::remark).orElse(turn.startsReport() ? said.text() : rate.remark()),
                        rate.words()))
                .filter(rate -> !rate.remark().isEmpty())
                .map(Command.class::cast);
    }

    /** Without a score, only words about something repaired are known to answer the survey. */
    private Optional<Command> praise() {
        return surveyed()
                .filter(ticket -> said.has(Cue.REPAIRED) && (turn.startsReport() || decision.onlyAdds()))
                .map(ticket -> FollowUpCommand.Comment.plain(ticket, said.words()));
    }

    private Optional<KnownTicket> surveyed() {
        return turn.subject() instanceof Subject.OfTicket about
                        && about.ticket().awaitsVerdict()
                        && (!turn.isAsked() || situation.isAskedBy("survey"))
                ? Optional.of(about.ticket())
                : Optional.empty();
    }

    /**
     * The evidence must stand in the words: 另外, or a fault with an address or a plea. What comes before 修好了 may be what was repaired. The
     * English cue "also" is as common in praise.
     */
    private boolean isClearReport() {
        List<Clause> parts = said.parts();
        int repaired = IntStream.range(0, parts.size())
                .filter(part -> parts.get(part).has(Cue.REPAIRED))
                .max()
                .orElse(-1);
        Clause rest = repaired < 0
                ? said
                : parts.stream().skip(repaired + 1L).reduce(Clause::and).orElse(null);
        if (rest == null) {
            return false;
        }
        if (turn.message().isEnglish()) {
            return rest.hasAddress();
        }
        boolean announced = rest.announcesMatter();
        boolean asksForHelp = rest.statesFault()
                && rest.isSureReport()
                && rest.parts().stream().anyMatch(Clause::isQuestion);
        boolean reports = rest.statesFault() || (announced ? rest.mayBeReport() : rest.isSureReport());
        return asksForHelp || (reports && (announced || rest.hasAddress()));
    }

    private boolean isReplaced(Command command) {
        if (command instanceof FollowUpCommand about) {
            return about.is(FollowUpCommand.Rate.class)
                    || (about.isNote()
                            && (about.ticket().rated() || about.ticket().awaitsVerdict()));
        }
        return turn.startsReport(command)
                || (command instanceof GeneralCommand.Ask && !said.isQuestion())
                || command.is(DialogCommand.Answer.class, GeneralCommand.Complain.class);
    }

    private boolean readsLikeReport() {
        return turn.startsReport()
                || turn.readings().best().stream()
                        .flatMap(best -> best.labels().stream())
                        .anyMatch(Label::isReport)
                || (said.statesFault()
                        && !said.isRefusal()
                        && said.problem().filter(Clause.Problem::isConcrete).isPresent()
                        && situation.reported().stream()
                                .limit(1)
                                .allMatch(rated -> Problems.isUnlike(said, rated.script())));
    }
}
