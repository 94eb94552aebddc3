package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Clauses;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.ProblemReader.Problem;
import org.jspecify.annotations.Nullable;

/** Gives a part of a message its own ticket if it names its own problem, and only then. The other parts stay with a report. */
public record ReportParts(Situation situation, Message message, ProblemReader problems) {

    List<Command> applyTo(List<Command> commands) {
        DialogCommand.Start start = commands.stream()
                .flatMap(each -> report(each).stream())
                .findFirst()
                .orElse(null);
        if (start == null) {
            return commands;
        }
        List<Command> others = commands.stream()
                .filter(command -> !command.equals(start) && framing(command).isEmpty())
                .toList();
        List<Input.Words> framing =
                commands.stream().flatMap(command -> framing(command).stream()).toList();
        Command counted = counted(start, framing, others.isEmpty());
        boolean sorry = framing.stream().anyMatch(words -> problems.isAnger(words.text()));
        Stream<Command> apology = !sorry || situation.dialog().top() != null
                ? Stream.empty()
                : Stream.of(new GeneralCommand.Inform("apology"));
        Stream<Command> rest = commands.stream()
                .filter(command -> command.equals(start) || others.contains(command))
                .map(command -> command.equals(start) ? counted : command);
        return Stream.concat(apology, rest).toList();
    }

    /** Returns the reports of a command, each without the further ones. */
    public static List<Input.Words> requestsOf(DialogCommand.Start start) {
        MessageAnalysis analysis = start.request().analysis();
        return Stream.concat(
                        Stream.of(start.request().withAnalysis(analysis.withFurtherRequests(List.of()))),
                        analysis.further().stream())
                .toList();
    }

    /** Returns the command that takes reports one after the other. */
    public static DialogCommand.Start startOf(List<Input.Words> requests, boolean replaces) {
        Input.Words first = requests.get(0);
        return new DialogCommand.Start(
                first.withAnalysis(first.analysis().withFurtherRequests(requests.subList(1, requests.size()))),
                replaces);
    }

    private Optional<DialogCommand.Start> report(Command command) {
        return command instanceof DialogCommand.Start start
                        && scriptOf(start.request())
                                .filter(script -> script.opensTicket() && !script.answersQuestions())
                                .isPresent()
                ? Optional.of(start)
                : Optional.empty();
    }

    /** Returns the words that only frame a report. A threat about fees is no complaint about fees, and no question about them. */
    private Optional<Input.Words> framing(Command command) {
        if (command instanceof GeneralCommand.Unclear unclear) {
            return Optional.of(unclear.words());
        }
        if (command instanceof GeneralCommand.Complain complaint) {
            return Optional.of(complaint.words()).filter(words -> !problems.namesProblem(words.text()));
        }
        return command instanceof GeneralCommand.Ask ask
                ? Optional.of(ask.question()).filter(words -> problems.isAnger(words.text()))
                : Optional.empty();
    }

    private Command counted(DialogCommand.Start start, List<Input.Words> framing, boolean alone) {
        List<Input.Words> given = requestsOf(start);
        List<Input.Words> matters = given.size() > 1 ? joined(given) : given;
        Input.Words first = matters.get(0);
        List<Input.Words> all = new ArrayList<>(matters);
        if (matters.size() == 1 && alone && !start.replaces() && (given.size() > 1 || !framing.isEmpty())) {
            all.set(0, atNamedPlace(first.withText(message.text()), message.words()));
        } else if (!framing.isEmpty()) {
            all.set(0, first.withText(inOrder(Stream.concat(Stream.of(first), framing.stream()))));
        }
        return startOf(all.stream().flatMap(this::split).map(this::categorized).toList(), start.replaces());
    }

    /** A part without a problem joins the report before it, or else the first one. */
    private List<Input.Words> joined(List<Input.Words> parts) {
        List<Input.Words> matters = new ArrayList<>();
        List<Input.Words> leading = new ArrayList<>();
        for (Input.Words part : parts) {
            boolean problem = problems.namesProblem(part.text());
            if (problem && (matters.isEmpty() || leaves(part, matters.get(matters.size() - 1)))) {
                matters.add(part);
            } else if (matters.isEmpty()) {
                leading.add(part);
            } else {
                matters.set(matters.size() - 1, with(matters.get(matters.size() - 1), part));
            }
        }
        if (matters.isEmpty()) {
            matters.add(leading.remove(leading.size() - 1));
        }
        leading.forEach(part -> matters.set(0, with(matters.get(0), part)));
        return matters;
    }

    private boolean leaves(Input.Words part, Input.Words before) {
        Input.Words own = part.withAnalysis(
                part.analysis().withPlace(message.words(part.text()).analysis().place()));
        return announcesMatter(message.text(), Math.max(1, message.text().indexOf(part.text())))
                || new NewMatter(problems, own, problems.reportProbability(part.text()))
                        .leaves(new NewMatter.Earlier(
                                before.analysis().script(), before.text(), NewMatter.placeIn(before), false));
    }

    private Input.Words with(Input.Words matter, Input.Words part) {
        Input.Words both = matter.withText(inOrder(Stream.of(matter, part)));
        return atNamedPlace(both, part);
    }

    private String inOrder(Stream<Input.Words> parts) {
        return parts.map(Input.Words::text)
                .sorted(Comparator.comparingInt(
                        text -> message.text().indexOf(Clauses.of(text).get(0))))
                .collect(Collectors.joining("，"));
    }

    private static Input.Words atNamedPlace(Input.Words words, Input.Words other) {
        return words.analysis().place().named()
                ? words
                : words.withAnalysis(words.analysis().withPlace(other.analysis().place()));
    }

    /** A word such as 另外, or no pause at all, between problems of two categories makes two matters. */
    private Stream<Input.Words> split(Input.Words request) {
        String text = request.text();
        int runOn = runOnCut(text);
        for (int at = 1; at < text.length(); at++) {
            if (at == runOn || announcesMatter(text, at)) {
                Problem one = concreteIn(Clauses.part(text, 0, at));
                Problem other = one == null ? null : concreteIn(text.substring(at));
                if (one != null && other != null && !one.script().equals(other.script())) {
                    Input.Words first = part(one, request);
                    return Stream.concat(Stream.of(first), split(part(other, first)));
                }
            }
        }
        return Stream.of(request);
    }

    /** Returns where a second problem begins within a clause; 0 if none does. */
    private int runOnCut(String text) {
        return Clauses.of(text).stream()
                .flatMap(clause -> new RunOnClauses(problems).split(clause).skip(1))
                .mapToInt(text::lastIndexOf)
                .findFirst()
                .orElse(0);
    }

    private @Nullable Problem concreteIn(String words) {
        return problems.concreteIn(words).stream()
                .findFirst()
                .map(first -> problems.problemIn(words)
                        .filter(Problem::isConcrete)
                        .orElseGet(() -> new Problem(words, first.script())))
                .orElse(null);
    }

    private boolean announcesMatter(String text, int at) {
        String rest = text.substring(at);
        return Clauses.beginsWithConnective(rest)
                || (Clauses.isPunctuation(text.charAt(at - 1))
                        && problems.wordsOf("next-item").anyMatch(rest::startsWith));
    }

    private Input.Words part(Problem problem, Input.Words whole) {
        Input.Words words = atNamedPlace(message.words(problem.words()), whole);
        return words.withAnalysis(words.analysis()
                .withScript(problem.script().name())
                .withToday(whole.analysis().today()));
    }

    /** A category that people mention in passing counts only if a clause names a problem of it. */
    private Input.Words categorized(Input.Words request) {
        Script script =
                scriptOf(request).filter(each -> each.head().inPassing()).orElse(null);
        if (script == null || Clauses.of(request.text()).size() < 2) {
            return request;
        }
        List<Problem> named = problems.problemsIn(request.text());
        List<String> concrete = named.stream()
                .filter(Problem::isConcrete)
                .map(problem -> problem.script().name())
                .toList();
        return concrete.stream()
                .max(Comparator.comparingInt(name -> Collections.frequency(concrete, name)))
                .filter(any -> named.stream()
                        .noneMatch(each -> each.script().equals(script)
                                && (concrete.size() == 1 || problems.isSureReport(each.words()))))
                .map(name -> request.withAnalysis(request.analysis().withScript(name)))
                .orElse(request);
    }

    private Optional<Script> scriptOf(Input.Words request) {
        return situation.scripts().named(request.analysis().script());
    }
}
