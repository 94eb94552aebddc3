package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.TodayList;

/**
 * Applies the office's list of problems that cannot wait, whatever the message was read as. It marks a report for today, or raises
 * the ticket that the message adds to. It never lowers anything.
 */
public record TodayRules(Situation situation, Message message) {

    Decision applyTo(Decision decision) {
        if (decision.mayDecline() || decision.commands().stream().anyMatch(EmergencyCommand.class::isInstance)) {
            return decision;
        }
        Decision marked = markReports(decision);
        return subjects(decision)
                .filter(ticket -> !ticket.today() && newsOf(ticket, decision).isPresent())
                .findFirst()
                .map(ticket -> otherMatter(ticket, decision)
                        .map(report -> PriorityChange.reporting(marked, ticket, marked(report)))
                        .map(new ReportPlaceRule(situation, message)::applyTo)
                        .orElseGet(() -> PriorityChange.raising(marked, ticket, message)))
                .orElse(marked);
    }

    /** This is all that applies to an exact command, which does to a ticket just what it says. */
    Decision markReports(Decision decision) {
        return decision.withCommands(
                decision.commands().stream().map(this::marked).toList());
    }

    /** Returns the advice of the rows that the message has newly named. Without a fitting row there is none. */
    public List<String> advice(Decision decision) {
        return decision.commands().stream()
                .flatMap(command -> named(command, decision))
                .flatMap(match -> match.advice().stream())
                .distinct()
                .toList();
    }

    private Stream<TodayList.Match> named(Command command, Decision decision) {
        if (command instanceof DialogCommand.Start start && registers(start.script())) {
            return Stream.concat(Stream.of(start.request()), start.request().analysis().further().stream())
                    .flatMap(words -> find(words.text()).stream());
        }
        if (command instanceof FollowUpCommand.RaisePriority raise) {
            return newsOf(raise.ticket(), decision)
                    .filter(match -> !isKnown(match, raise.ticket().words()))
                    .stream();
        }
        return detailOf(command).flatMap(this::newsOfReport).filter(match -> !isKnown(match, opening())).stream();
    }

    private boolean isKnown(TodayList.Match match, String earlier) {
        return find(earlier).filter(before -> before.row().equals(match.row())).isPresent();
    }

    private Command marked(Command command) {
        if (command instanceof DialogCommand.Start start && registers(start.script())) {
            Input.Words first = marked(start.request());
            List<Input.Words> further =
                    first.analysis().further().stream().map(this::marked).toList();
            return new DialogCommand.Start(
                    first.withAnalysis(first.analysis().withFurtherRequests(further)), start.replaces());
        }
        if (command instanceof GeneralCommand.Ask ask) {
            return new GeneralCommand.Ask(marked(ask.question()));
        }
        if (command instanceof GeneralCommand.Complain complain) {
            return new GeneralCommand.Complain(marked(complain.words()));
        }
        if (command instanceof GeneralCommand.Unclear unclear) {
            return new GeneralCommand.Unclear(marked(unclear.words()));
        }
        return detailOf(command)
                .filter(words -> newsOfReport(words).isPresent())
                .map(words -> withDetail(command, forToday(words)))
                .orElse(command);
    }

    private Input.Words marked(Input.Words words) {
        return find(words.text()).isPresent() ? forToday(words) : words;
    }

    private static Input.Words forToday(Input.Words words) {
        return words.withAnalysis(words.analysis().withToday(true));
    }

    /** Returns the words that a command adds to the report that is being taken. */
    private Optional<Input.Words> detailOf(Command command) {
        if (!situation.isTakingReport()) {
            return Optional.empty();
        }
        if (command instanceof DialogCommand.Answer answer) {
            return Optional.of(answer.words());
        }
        if (command instanceof DialogCommand.Correct correct) {
            return Optional.of(correct.words());
        }
        if (command instanceof DialogCommand.Skip skip) {
            return Optional.of(skip.words());
        }
        if (command instanceof DialogCommand.RepeatQuestion repeat) {
            return Optional.of(repeat.words());
        }
        return command instanceof DialogCommand.AddDetail detail ? Optional.of(detail.words()) : Optional.empty();
    }

    /** Words that name a problem belong in the report, even if they were read as no answer. */
    private static Command withDetail(Command command, Input.Words words) {
        if (command instanceof DialogCommand.Answer) {
            return new DialogCommand.Answer(words);
        }
        return command instanceof DialogCommand.Correct
                ? new DialogCommand.Correct(words)
                : new DialogCommand.AddDetail(words);
    }

    private Optional<TodayList.Match> newsOfReport(Input.Words words) {
        return news(opening(), words.text());
    }

    private String opening() {
        return situation.dialogQuestion().map(OpenQuestion.OfDialog::opening).orElse("");
    }

    /** 门禁刷不开 beside a ticket about a lamp is a report of its own. A long explanation raises its subject instead. */
    private Optional<Command> otherMatter(KnownTicket ticket, Decision decision) {
        Input.Words words = message.words(wordsAbout(ticket, decision));
        return find(words.text())
                .filter(match -> NewMatter.isChat(words.text()) || !ticket.isToldWithin(Subject.GAP))
                .filter(match -> decision.commands().stream().noneMatch(FollowUpCommand.Recategorize.class::isInstance))
                .filter(match -> !isKnown(match, ticket.words()))
                .flatMap(match -> new ReportBuilder(situation, message).problemIn(words))
                .filter(report -> report instanceof DialogCommand.Start start
                        && !start.script().equals(ticket.script()));
    }

    /** A bare 没有 answers our question. Read after the report of a tap, it would say that there is no water. */
    private Optional<TodayList.Match> newsOf(KnownTicket ticket, Decision decision) {
        String words = wordsAbout(ticket, decision);
        return AnswerPatterns.isRefusal(words) ? Optional.empty() : news(ticket.words(), words);
    }

    /** Of a message with several matters, only the part about the ticket counts. */
    private String wordsAbout(KnownTicket ticket, Decision decision) {
        return decision.commands().stream()
                .flatMap(command -> command instanceof FollowUpCommand about
                                && about.ticket().equals(ticket)
                        ? Stream.of(about.words().text())
                        : Stream.empty())
                .findFirst()
                .orElseGet(() -> besideReports(decision));
    }

    /** What a new report says has its ticket already. */
    private String besideReports(Decision decision) {
        return decision.commands().stream()
                .flatMap(command -> command instanceof DialogCommand.Start start && registers(start.script())
                        ? ReportParts.requestsOf(start).stream().map(Input.Words::text)
                        : Stream.empty())
                .reduce(
                        message.text(),
                        (rest, report) -> rest.replace(message.reader().mask(report), ""));
    }

    /** A detail may need the earlier words: 楼道灯坏了, then 每一层都是. Those alone raise nothing, because staff may have lowered it. */
    private Optional<TodayList.Match> news(String earlier, String later) {
        return find(later)
                .or(() -> earlier.isEmpty() || find(earlier).isPresent()
                        ? Optional.empty()
                        : find(earlier + "，" + later).filter(TodayList.Match::isSure));
    }

    /** Returns the open tickets that the message is about. Without a command that names one, that is the ticket of this talk. */
    private Stream<KnownTicket> subjects(Decision decision) {
        List<KnownTicket> named = PriorityChange.tickets(decision, situation);
        boolean goesElsewhere = situation.isTakingReport()
                || decision.commands().stream()
                        .anyMatch(command -> command instanceof DialogCommand.Start start && registers(start.script()));
        Stream<KnownTicket> current = goesElsewhere
                ? Stream.empty()
                : situation.openTicketWithin(CommandPolicy.ONE_TALK).filter(this::fitsCategory).stream();
        return (named.isEmpty() ? current : named.stream())
                .filter(ticket -> ticket.isOpen() && !ticket.urgent() && !ticket.isAssigned());
    }

    /** 是不是停水了 after a report about a lamp does not raise that. */
    private boolean fitsCategory(KnownTicket ticket) {
        return message.reader().understanding().categories(message.text()).stream()
                .limit(1)
                .filter(Analysis.Guess::isSure)
                .allMatch(guess -> guess.category().equals(ticket.script()) || !registers(guess.category()));
    }

    private boolean registers(String script) {
        return situation.scripts().named(script).filter(Script::opensTicket).isPresent();
    }

    private Optional<TodayList.Match> find(String text) {
        return message.reader()
                .understanding()
                .todayList()
                .find(message.reader().mask(text), message.reader().now().toLocalDate(), message.analyses());
    }
}
