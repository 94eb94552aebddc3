package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.BarePlace;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Clause.Problem;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;

/**
 * Gives a part of a message its own ticket only if it has its own problem, and its own address or a cue; see {@link
 * NewMatter#splitsOff}. The other parts stay with a report.
 */
record ReportParts(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        DialogCommand.Start start = decision.each(DialogCommand.Start.class)
                .filter(each -> turn.starts(each, script -> script.opensTicket() && !script.answersQuestions()))
                .findFirst()
                .orElse(null);
        if (start == null) {
            return decision;
        }
        List<Input.Words> framing = decision.commands().stream()
                .flatMap(command -> framing(command).stream())
                .toList();
        List<Command> commands = new ArrayList<>(decision.commands());
        commands.removeIf(command -> framing(command).isPresent());
        commands.set(commands.indexOf(start), counted(start, framing, commands.size() == 1));
        if (situation.dialog().top() == null
                && said.isChat()
                && framing.stream().anyMatch(words -> said.read(words).isAnger())) {
            commands.add(0, new GeneralCommand.Inform("apology"));
        }
        return decision.withCommands(commands);
    }

    /** Returns the words that only frame a report. A threat about fees is no complaint about fees, and no question about them. */
    private Optional<Input.Words> framing(Command command) {
        if (command instanceof GeneralCommand.Unclear unclear) {
            return Optional.of(unclear.words());
        }
        if (command instanceof GeneralCommand.Complain complaint) {
            return Optional.of(complaint.words())
                    .filter(words -> !said.isChat() || !said.read(words).mayBeReport());
        }
        return command instanceof GeneralCommand.Ask ask
                ? Optional.of(ask.question())
                        .filter(words -> said.read(words).isAnger()
                                || (!said.isChat() && !said.read(words).announcesMatter()))
                : Optional.empty();
    }

    private Command counted(DialogCommand.Start start, List<Input.Words> framing, boolean alone) {
        List<Input.Words> given = start.requests();
        List<Input.Words> matters = new ArrayList<>(given.size() > 1 ? joined(given) : given);
        Input.Words first = matters.get(0);
        if (matters.size() == 1 && alone && !start.replaces() && (given.size() > 1 || !framing.isEmpty())) {
            Input.Words whole = atNamedPlace(first.withText(said.text()), said.words());
            matters.set(
                    0,
                    new Sentences(said).areSeveral() || (given.size() > 1 && !isSurelySeveral())
                            ? whole.forScript(turn.reports().category(said.text()))
                            : whole);
        } else if (!framing.isEmpty()) {
            matters.set(0, first.withText(inOrder(Stream.concat(Stream.of(first), framing.stream()))));
        }
        return DialogCommand.Start.of(
                matters.stream().flatMap(this::split).map(this::categorized).toList(), start.replaces());
    }

    /** A part without a problem joins the report before it, or else the first one. */
    private List<Input.Words> joined(List<Input.Words> parts) {
        List<Input.Words> matters = new ArrayList<>();
        List<Input.Words> leading = new ArrayList<>();
        for (Input.Words part : parts) {
            int last = matters.size() - 1;
            if (hasOwnProblem(said.read(part)) && (last < 0 || leaves(part, matters.get(last)))) {
                matters.add(part);
            } else if (last < 0) {
                leading.add(part);
            } else {
                matters.set(last, with(matters.get(last), part));
            }
        }
        if (matters.isEmpty()) {
            matters.add(leading.remove(leading.size() - 1));
        }
        leading.forEach(part -> matters.set(0, with(atLandmark(matters.get(0), part), part)));
        return matters;
    }

    /** The model takes 门禁旁边 for a report about the door, although it only says where. */
    private boolean hasOwnProblem(Clause part) {
        return part.mayBeReport() && (said.announcesMatter() || !BarePlace.isLandmark(part));
    }

    /** The address before a landmark is where to go, although the problem may name a spot too, such as a garage. */
    private Input.Words atLandmark(Input.Words matter, Input.Words part) {
        return BarePlace.isLandmark(said.read(part)) && part.place().named() ? matter.at(part.place()) : matter;
    }

    private boolean leaves(Input.Words part, Input.Words before) {
        Clause words = said.read(part);
        NewMatter.Earlier earlier =
                new NewMatter.Earlier(before.script(), before.text(), NewMatter.placeIn(before), false);
        NewMatter evidence = new NewMatter(words, part.at(words.place()), words.probability(Label::isReport));
        return isSurelySeveral()
                && (said.announcesMatterAt(Math.max(1, words.start()))
                        || (said.isChat() ? evidence.splitsOff(earlier) : evidence.hasCueOrPlace(earlier)));
    }

    /** One ticket loses no words, while a needless second one sends somebody out for nothing. A letter mentions much in passing. */
    private boolean isSurelySeveral() {
        return turn.readings()
                        .where(reading -> reading.labels().stream()
                                        .filter(Label::isReport)
                                        .count()
                                > 1)
                        .total()
                >= (!said.isChat() && new Sentences(said).areSeveral() ? Thresholds.IN_STORY : Thresholds.TO_ACT);
    }

    private Input.Words with(Input.Words matter, Input.Words part) {
        return atNamedPlace(matter.withText(inOrder(Stream.of(matter, part))), part);
    }

    private String inOrder(Stream<Input.Words> parts) {
        return parts.map(said::read)
                .sorted(Comparator.comparingInt(part -> part.first().start()))
                .reduce(Clause::and)
                .orElseThrow()
                .text();
    }

    private static Input.Words atNamedPlace(Input.Words words, Input.Words other) {
        return words.place().named() ? words : words.at(other.place());
    }

    private Stream<Input.Words> split(Input.Words request) {
        List<Problem> pair = Problems.pairIn(said.read(request));
        if (pair.isEmpty()) {
            return withLaterFault(request);
        }
        Input.Words first = part(pair.get(0), request);
        return Stream.concat(Stream.of(first), split(part(pair.get(1), first)));
    }

    /** A letter may name a fault only at its end. That gets the ticket, or a second one if the letter has a matter of another kind. */
    private Stream<Input.Words> withLaterFault(Input.Words letter) {
        Clause all = said.read(letter);
        Sentences sentences = new Sentences(all);
        // Praise sends nobody, so a fault after it needs no address to count.
        boolean praises = sentences.areSeveral()
                && !sentences.first().statesFault()
                && sentences
                        .first()
                        .possibleCategories()
                        .anyMatch(script -> script.opensTicket() && !script.asksForPlace());
        Problem fault = sentences
                .laterFault(each -> praises || isAtAddress(each))
                .filter(later -> praises || later.clause().namesThing(later.script()))
                .orElse(null);
        if (fault == null) {
            return Stream.of(letter);
        }
        return praises ? Stream.of(part(fault, letter).withText(letter.text())) : besideMatter(fault, letter);
    }

    private static boolean isAtAddress(Clause sentence) {
        return sentence.hasAddress()
                && sentence.place().isOne()
                && !sentence.place().wide();
    }

    private Stream<Input.Words> besideMatter(Problem fault, Input.Words letter) {
        Clause all = said.read(letter);
        Clause rest = all.without(fault.clause().text());
        String category = turn.reports().category(rest.text());
        if (!Problems.isUnlike(fault.clause(), category) || rest.namesKeyword(fault.script())) {
            return Stream.of(letter);
        }
        boolean ownMatter = new Sentences(rest)
                .all().stream().anyMatch(each -> each.isSureReport() && !Problems.isUnlike(each, category));
        return ownMatter
                ? Stream.of(rest.words().forScript(category), part(fault, rest.words()))
                : Stream.of(part(fault, letter).withText(letter.text()));
    }

    private static Input.Words part(Problem problem, Input.Words whole) {
        return atNamedPlace(problem.clause().words(), whole)
                .forScript(problem.script().name())
                .forToday(whole.today());
    }

    /** A category that people mention in passing counts only if a clause names a problem of it. */
    private Input.Words categorized(Input.Words request) {
        if (!situation.isScript(request.script(), script -> script.head().inPassing())
                || said.read(request).parts().size() < 2
                || new Sentences(said.read(request)).opening().isPresent()) {
            return request;
        }
        List<Problem> named = Problems.in(said.read(request));
        List<String> concrete = named.stream()
                .filter(problem -> problem.isConcrete() && !problem.script().answersQuestions())
                .map(problem -> problem.script().name())
                .toList();
        boolean meant = named.stream()
                .anyMatch(each -> each.script().name().equals(request.script())
                        && (concrete.size() == 1 || each.clause().isSureReport()));
        return concrete.stream()
                .max(Comparator.comparingInt(name -> Collections.frequency(concrete, name)))
                .filter(any -> !meant)
                .map(request::forScript)
                .orElse(request);
    }
}
