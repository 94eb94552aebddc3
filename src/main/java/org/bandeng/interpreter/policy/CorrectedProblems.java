package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.ProblemReader.Problem;
import org.bandeng.nlu.PlainText;

/** Tells a problem that takes the place of a ticket's from one that was mentioned beside it and still needs a ticket. */
record CorrectedProblems(Situation situation, Message message, ProblemReader problems) {

    /** For this long, words about a problem are compared with the ticket that the sender has heard of last. */
    private static final Duration REPLY_WINDOW = Duration.ofDays(2);

    Optional<Decision> insteadOf(Decision decision) {
        boolean asked = situation.dialogQuestion().isPresent() && !situation.isAskedBy("follow-up");
        KnownTicket ticket = MatterRules.meant(decision).stream()
                .flatMap(command -> command instanceof FollowUpCommand.Recategorize about
                        ? Stream.of(about.ticket())
                        : Stream.empty())
                .findFirst()
                .or(() -> situation.reported().stream().findFirst().filter(last -> last.isToldWithin(REPLY_WINDOW)))
                .filter(found -> found.isOwn() && !found.urgent() && !isElsewhere(found))
                .orElse(null);
        if (ticket == null || asked || situation.sender().withStaff()) {
            return Optional.empty();
        }
        if (ticket.isOpen()) {
            return laterMatter(ticket, decision)
                    .or(() -> denied(ticket, decision))
                    .or(() -> namedAgain(ticket, decision))
                    .or(() -> wrongFee(ticket, decision));
        }
        return ticket.isFinished() ? leftBehind(ticket, decision) : Optional.empty();
    }

    private boolean isElsewhere(KnownTicket ticket) {
        PlaceMatch place = message.words().analysis().place();
        return !place.places().isEmpty()
                && place.places().stream()
                        .noneMatch(each -> ticket.place().startsWith(each.name())
                                || each.name().startsWith(ticket.place()));
    }

    /** After the conversation, 不是灯的事，垃圾没人收 changes the subject, unless the ticket's own words name the new thing. */
    private Optional<Decision> laterMatter(KnownTicket ticket, Decision decision) {
        boolean corrects =
                denies(ticket) || decision.commands().stream().anyMatch(FollowUpCommand.Recategorize.class::isInstance);
        if (!corrects || ticket.isToldWithin(SeveralTickets.ONE_CONVERSATION) || !problems.isConcrete(ticket)) {
            return Optional.empty();
        }
        return otherProblem(ticket)
                .filter(problem -> !ProblemReader.namesThing(ticket.words(), problem.script()))
                .map(problem -> MatterRules.withCommands(
                        report(problem, message.words(), decision),
                        new RepeatedReports(situation, message, problems)::applyTo));
    }

    /** Whoever repairs a charger refunds nothing, so a wrong fee is no remark on that job. */
    private Optional<Decision> wrongFee(KnownTicket ticket, Decision decision) {
        return Optional.of(message.text())
                .filter(text -> isRemark(decision, ticket) && problems.has("wrong-fee", text))
                .flatMap(problems::problemIn)
                .filter(problem -> problem.isOf(ticket)
                        && situation.ownOpenTickets().stream().allMatch(problem::differsFrom))
                .map(problem -> report(problem, message.text(), ticket, decision));
    }

    private static boolean isRemark(Decision decision, KnownTicket ticket) {
        return decision.commands().size() == 1
                && decision.commands().get(0) instanceof FollowUpCommand.Comment comment
                && comment.ticket().equals(ticket)
                && !comment.reply().equals("anonymous");
    }

    private boolean denies(KnownTicket ticket) {
        return Clauses.of(message.text()).stream().anyMatch(clause -> isOf(ticket, deniedIn(clause)));
    }

    /** 不是停电，是灯坏了 denies the ticket's problem and names the real one. */
    private Optional<Decision> denied(KnownTicket ticket, Decision decision) {
        return denies(ticket) && !announcesAnother()
                ? otherProblem(ticket)
                        .map(problem -> corrected(ticket, problem.script().name(), decision))
                : Optional.empty();
    }

    /** Returns the thing that a clause denies or calls faultless; empty if there is none. */
    private String deniedIn(String clause) {
        int not = clause.indexOf("不是");
        if (not >= 0 && !clause.contains("是不是")) {
            int instead = clause.indexOf('是', not + 2);
            return clause.substring(not + 2, instead < 0 ? clause.length() : instead);
        }
        return problems.wordsOf("faultless")
                .filter(clause::endsWith)
                .map(word -> clause.substring(0, clause.length() - word.length()))
                .findFirst()
                .orElse("");
    }

    private boolean isOf(KnownTicket ticket, String thing) {
        return !thing.isEmpty()
                && situation.scripts().named(ticket.script()).stream()
                        .anyMatch(script -> ProblemReader.namesThing(thing, script));
    }

    private boolean announcesAnother() {
        return Clauses.of(message.text()).stream().anyMatch(Clauses::beginsWithConnective);
    }

    /** Returns the problem that the message affirms, if none of its clauses is about the ticket's. */
    private Optional<Problem> otherProblem(KnownTicket ticket) {
        String affirmed = Clauses.of(message.text()).stream()
                .filter(clause -> clause.contains("不是") || deniedIn(clause).isEmpty())
                .map(clause -> clause.contains("不是") ? clause.replace("不是" + deniedIn(clause), "") : clause)
                .collect(Collectors.joining("，"));
        return problems.concreteIn(affirmed).stream().findFirst().filter(problem -> !problem.isOf(ticket));
    }

    /** The other commands stay, but for those that misread the rest of the correction as a report or as the end of the job. */
    private Decision corrected(KnownTicket ticket, String script, Decision decision) {
        List<Command> commands = Stream.concat(
                        Stream.of(new FollowUpCommand.Recategorize(ticket, script, message.words())),
                        decision.commands().stream().filter(command -> !isReplaced(command)))
                .toList();
        boolean reports = decision.commands().stream().anyMatch(DialogCommand.Start.class::isInstance);
        return decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.WITHDRAW
                        && !reports
                ? new Decision.Confirm(commands, confirm.question())
                : new Decision.Execute(commands);
    }

    private boolean isReplaced(Command command) {
        return !(command instanceof FollowUpCommand.Relocate
                || command instanceof FollowUpCommand.RaisePriority
                || command instanceof GeneralCommand.SetContact
                || (command instanceof FollowUpCommand.AskAbout question
                        && !question.words().text().equals(message.text())));
    }

    /** 反光镜那个记了没 asks for a problem that the ticket's words name beside its own. */
    private Optional<Decision> namedAgain(KnownTicket ticket, Decision decision) {
        boolean both = problems.has("both", message.text())
                && situation.ownOpenTickets().size() == 1;
        if (!(both || problems.has("named-again", message.text())) || endsOrReportsMore(decision)) {
            return Optional.empty();
        }
        List<Problem> named = problems.concreteIn(ticket.words());
        boolean hasOwn = named.stream().anyMatch(problem -> problem.isOf(ticket));
        return named.stream()
                .filter(problem -> !problem.isOf(ticket) && !hasTicket(problem, ticket))
                .filter(problem -> both || isNamed(problem, ticket))
                .findFirst()
                .flatMap(problem -> hasOwn || problems.isConcrete(ticket)
                        ? Optional.of(report(problem, problem.words() + "，" + message.text(), ticket, decision))
                        : Optional.of(corrected(ticket, problem.script().name(), decision)));
    }

    private static boolean endsOrReportsMore(Decision decision) {
        return (decision instanceof Decision.Confirm confirm
                        && (confirm.question().kind() == Confirmation.Kind.WITHDRAW
                                || confirm.question().kind() == Confirmation.Kind.SOLVED))
                || decision.commands().stream()
                        .anyMatch(command -> command instanceof DialogCommand.Start start
                                && !start.request().analysis().further().isEmpty());
    }

    private boolean hasTicket(Problem problem, KnownTicket beside) {
        return situation.reported().stream()
                .anyMatch(ticket -> problem.isOf(ticket)
                        && (ticket.isOpen() || ticket.isToldWithin(REPLY_WINDOW))
                        && (ticket.place().startsWith(beside.place())
                                || beside.place().startsWith(ticket.place())));
    }

    /** The message has the problem's category, or two characters that no other clause of the ticket has. */
    private boolean isNamed(Problem problem, KnownTicket ticket) {
        String said = problems.wordsOf("named-again").reduce(message.text(), (text, word) -> text.replace(word, " "));
        String own = PlainText.withoutAddress(problem.words());
        String rest = ticket.words().replace(problem.words(), " ") + ticket.place();
        Optional<String> category = problems.categoryOf(message.text())
                .filter(ProblemReader::isConcrete)
                .map(script -> script.name());
        return category.map(problem.script().name()::equals).orElseGet(() -> IntStream.range(1, own.length())
                .mapToObj(end -> own.substring(end - 1, end + 1))
                .anyMatch(pair -> said.contains(pair) && !rest.contains(pair)));
    }

    /** Whoever asks for a cleaner after the plumber does not want the plumber back. */
    private Optional<Decision> leftBehind(KnownTicket ticket, Decision decision) {
        boolean aboutIt = MatterRules.meant(decision).stream()
                .allMatch(command -> command instanceof FollowUpCommand.NotFixed
                        || command instanceof FollowUpCommand.Comment
                        || command instanceof DialogCommand.Answer
                        || (command instanceof DialogCommand.Start start
                                && start.request().analysis().further().isEmpty()));
        if (!aboutIt || decision instanceof Decision.Confirm || !ticket.isToldWithin(CommandPolicy.ONE_TALK)) {
            return Optional.empty();
        }
        boolean granted = Clauses.of(message.text()).stream().anyMatch(clause -> problems.has("repaired", clause));
        return granted && !announcesAnother()
                ? otherProblem(ticket).map(problem -> report(problem, message.text(), ticket, decision))
                : Optional.empty();
    }

    private Decision report(Problem problem, String text, KnownTicket beside, Decision decision) {
        Input.Words words = message.words(text);
        return report(problem, words.analysis().place().isClear() ? words : beside.locate(words), decision);
    }

    private static Decision report(Problem problem, Input.Words located, Decision decision) {
        boolean today = decision.commands().stream()
                .anyMatch(command -> command instanceof FollowUpCommand.RaisePriority
                        || (command instanceof DialogCommand.Start start
                                && start.request().analysis().today()));
        return Decision.Execute.of(new DialogCommand.Start(
                located.withAnalysis(
                        located.analysis().withScript(problem.script().name()).withToday(today)),
                false));
    }
}
