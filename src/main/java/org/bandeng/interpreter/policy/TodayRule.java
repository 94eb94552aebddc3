package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.nlu.TodayList.Match;

/**
 * Applies the office's list of problems that cannot wait, whatever the message was read as. It marks a report for today, or raises the
 * ticket that the message adds to. A question binds nobody, and nothing is ever lowered.
 */
record TodayRule(Turn turn, Situation situation, Clause said, Decision decision) {

    /** Each sentence costs a search of the list. */
    private static final int MAX_SENTENCES = 30;

    Decision apply() {
        if (!turn.hasFreeWords()) {
            // An exact command does to a ticket just what it says.
            return decision.map(this::marked);
        }
        if (decision.mayDecline() || decision.has(EmergencyCommand.class)) {
            return decision;
        }
        Decision marked = decision.map(this::marked);
        return subjects()
                .filter(ticket -> !ticket.today() && newsOf(ticket).isPresent())
                .findFirst()
                .map(ticket -> new PriorityChange(marked, ticket))
                .map(change -> otherMatter(change.ticket())
                        .map(report -> new ReportPlaceRule(turn.withDecision(change.reporting(marked(report)))).apply())
                        .orElseGet(() -> change.raising(said.words())))
                .orElse(marked);
    }

    /** Returns the advice of the rows that the message has newly named. Without a fitting row there is none. */
    List<String> advice() {
        return decision.commands().stream()
                .flatMap(this::named)
                .flatMap(match -> match.advice().stream())
                .distinct()
                .toList();
    }

    private Stream<Match> named(Command command) {
        if (command instanceof DialogCommand.Start start && turn.startsReport(start)) {
            return start.requests().stream().flatMap(words -> listed(words).stream());
        }
        if (command instanceof FollowUpCommand.RaisePriority raise) {
            return newsOf(raise.ticket())
                    .filter(match -> !isKnown(match, raise.ticket().words()))
                    .stream();
        }
        return newsOfReport(command).filter(match -> !isKnown(match, situation.opening())).stream();
    }

    private boolean isKnown(Match match, String earlier) {
        return said.read(earlier)
                .today()
                .filter(before -> before.row().equals(match.row()))
                .isPresent();
    }

    private Command marked(Command command) {
        if (command instanceof DialogCommand.Start start && turn.startsReport(start)) {
            return DialogCommand.Start.of(
                    start.requests().stream().map(this::marked).toList(), start.replaces());
        }
        if (command instanceof GeneralCommand.Ask ask) {
            return onlyAsks("", said.read(ask.question())) ? ask : new GeneralCommand.Ask(marked(ask.question()));
        }
        if (command instanceof GeneralCommand.Complain complain) {
            return new GeneralCommand.Complain(marked(complain.words()));
        }
        if (command instanceof GeneralCommand.Unclear unclear) {
            return new GeneralCommand.Unclear(marked(unclear.words()));
        }
        if (newsOfReport(command).isEmpty()) {
            return command;
        }
        // Words that name a problem belong in the report, even if they were read as no answer.
        Input.Words words = ((DialogCommand) command).words().forToday(true);
        return command instanceof DialogCommand.Answer
                ? new DialogCommand.Answer(words)
                : command instanceof DialogCommand.Correct
                        ? new DialogCommand.Correct(words)
                        : new DialogCommand.AddDetail(words);
    }

    private Input.Words marked(Input.Words words) {
        return !words.today() && listed(words).isPresent() ? words.forToday(true) : words;
    }

    /** A story is read sentence by sentence, as it is when it comes in pieces. */
    private Optional<Match> listed(Input.Words words) {
        Clause report = said.read(words);
        Sentences sentences = new Sentences(report);
        return (sentences.isLetter() ? Optional.of(sentences.first()) : sentences.opening())
                .map(first -> sentences.all().stream()
                        .limit(MAX_SENTENCES)
                        .flatMap(each -> news(each.equals(first) ? "" : first.text(), each)
                                .filter(match -> each.equals(first)
                                        ? match.isSure() || !isGeneral(words.script())
                                        : counts(each, match, words.script()))
                                .stream())
                        .findFirst())
                .orElseGet(() -> report.today().or(() -> surelyListed(sentences)));
    }

    /** A long text may open with a question, and so have no main problem to weigh its sentences against. */
    private static Optional<Match> surelyListed(Sentences sentences) {
        return sentences.all().stream()
                .limit(sentences.text().isChat() ? 0 : MAX_SENTENCES)
                .flatMap(each -> each.today().filter(Match::isSure).stream())
                .findFirst();
    }

    /**
     * A later sentence about something else than the main problem counts only if it surely names a row. It may be long, or tell of the
     * past: a letter about fumes mentions the stored fuel, and one about parking last week's accident.
     */
    private boolean counts(Clause sentence, Match match, String category) {
        return category.isEmpty() || !(isGeneral(category) || Problems.isUnlike(sentence, category)) || match.isSure();
    }

    private boolean isGeneral(String category) {
        return situation.isScript(category, script -> !script.isConcrete());
    }

    /** Returns the row that a command newly names for the report that is being taken. */
    private Optional<Match> newsOfReport(Command command) {
        boolean adds = command.is(
                DialogCommand.Answer.class,
                DialogCommand.Correct.class,
                DialogCommand.Skip.class,
                DialogCommand.RepeatQuestion.class,
                DialogCommand.AddDetail.class);
        return adds && situation.isTakingReport()
                ? news(situation.opening(), said.read(((DialogCommand) command).words()))
                : Optional.empty();
    }

    /** 门禁刷不开 beside a ticket about a lamp is a report of its own. A long explanation raises its subject instead. */
    private Optional<Command> otherMatter(KnownTicket ticket) {
        Clause words = wordsAbout(ticket);
        return words.today()
                .filter(match -> (isClearReport(words, match) || !ticket.isToldWithin(Subject.GAP))
                        && !decision.has(FollowUpCommand.Recategorize.class)
                        && !isKnown(match, ticket.words()))
                .flatMap(match -> turn.reports().problemIn(words.words()).or(() -> guessedReport(words, ticket)))
                .filter(report -> turn.starts(report, script -> !script.name().equals(ticket.script())));
    }

    /** Without a keyword, the model must take the words for a report even beside the ticket: 家里一点水都没有. */
    private Optional<Command> guessedReport(Clause words, KnownTicket ticket) {
        return words.problem()
                .filter(problem -> problem.isConcrete()
                        && words.isShort()
                        && Problems.isUnlike(words, ticket.script())
                        && turn.readings().ofReport() >= Thresholds.MAYBE_REPORT)
                .map(problem -> turn.reports().start(problem.script(), words.words()));
    }

    /** Inside a story, a faint likeness to a row of the list opens no ticket. */
    private static boolean isClearReport(Clause words, Match match) {
        return words.isChat() && (words.statesFault() || (match.isSure() && words.isSureReport()));
    }

    /** A bare 没有 answers our question. Read after the report of a tap, it would say that there is no water. */
    private Optional<Match> newsOf(KnownTicket ticket) {
        Clause words = wordsAbout(ticket);
        // 别生气了 only sounds like gas that is off.
        return words.isRefusal()
                ? Optional.empty()
                : news(ticket.words(), words)
                        .filter(_ -> !onlyAsks(ticket.words(), words))
                        .filter(match -> words.isChat() || !turn.isInStory() || counts(words, match, ticket.script()))
                        .filter(match -> words.statesFault()
                                || (match.isSure() && !words.isShort())
                                || words.probability(label -> label.isSmallTalk() || label.isAside())
                                        < Thresholds.SMALL_TALK);
    }

    /** Returns whether nothing but a question fits the list: 井盖啥时候能弄，都三天了, unlike 井盖没了，啥时候能弄. */
    private boolean onlyAsks(String earlier, Clause words) {
        return words.parts().stream().anyMatch(TodayRule::isBareQuestion)
                && words.parts().stream()
                        .filter(part -> !isBareQuestion(part))
                        .reduce(Clause::and)
                        .flatMap(rest -> news(earlier, rest))
                        .isEmpty();
    }

    /** 井盖怎么不见了 has the form of a question, and reports. */
    private static boolean isBareQuestion(Clause part) {
        return part.isQuestion()
                && part.probability(Label::isReport)
                        < (part.statesFault() ? Thresholds.MAYBE_REPORT : Thresholds.IN_STORY);
    }

    /** Of a message with several matters, only the part about the ticket counts. What a new report says has its ticket already. */
    private Clause wordsAbout(KnownTicket ticket) {
        return decision.each(FollowUpCommand.class)
                .filter(about -> about.ticket().equals(ticket))
                .map(about -> said.read(about.words()))
                .reduce((first, next) -> first.today().isEmpty() && next.today().isPresent() ? next : first)
                .orElseGet(() -> decision.each(DialogCommand.Start.class)
                        .filter(turn::startsReport)
                        .flatMap(start -> start.requests().stream())
                        .map(said::read)
                        .reduce(
                                said,
                                (rest, report) ->
                                        rest.without(turn.message().reader().mask(report.text()))));
    }

    /** A detail may need the earlier words: 楼道灯坏了, then 每一层都是. Those alone raise nothing, because staff may have lowered it. */
    private Optional<Match> news(String earlier, Clause later) {
        Clause before = said.read(earlier);
        return later.today()
                .or(() -> earlier.isEmpty() || before.today().isPresent()
                        ? Optional.empty()
                        : before.and(later).today().filter(Match::isSure));
    }

    /** Returns the open tickets that the message is about. Without a command that names one, that is the ticket of this talk. */
    private Stream<KnownTicket> subjects() {
        List<KnownTicket> named = PriorityChange.tickets(turn);
        Stream<KnownTicket> current = !named.isEmpty() || situation.isTakingReport() || turn.startsReport()
                ? named.stream()
                : situation.openTicketWithin(KnownTicket.ONE_TALK).filter(this::fitsCategory).stream();
        return current.filter(ticket -> ticket.isOpen() && !ticket.urgent() && !ticket.isAssigned());
    }

    /** 是不是停水了 after a report about a lamp does not raise that. */
    private boolean fitsCategory(KnownTicket ticket) {
        return said.sureCategory()
                .filter(script -> script.opensTicket() && !script.name().equals(ticket.script()))
                .isEmpty();
    }
}
