package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.JobNumber;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.interpreter.command.Verb;
import org.jspecify.annotations.Nullable;

/** The rules for messages that look like a report or an enquiry, and are something else. */
record WordingRules(Turn turn, Situation situation, Clause said, Decision decision) {

    private static final int FEW_LETTERS = 5;

    /** Only staff can check who is asking and erase the data. A report with its place is still taken. */
    Decision erasure() {
        if (!said.has(QuestionForms.ERASURE)
                || said.has(QuestionForms.NOT_ERASURE)
                || isAboutAlarm()
                || !QuestionRule.mayHoldMore(turn)) {
            return decision;
        }
        Stream<Command> reports = decision.commands().stream()
                .filter(command -> turn.startsReport(command) && said.place().named() && said.statesFault());
        Command toStaff =
                turn.withStaff() ? new GeneralCommand.MessageToStaff() : new GeneralCommand.RequestPerson(said.words());
        return new Decision.Execute(Stream.concat(reports, Stream.of(QuestionRule.PASSED_ON, toStaff))
                .toList());
    }

    /** Else the note that a job is done would become a new report, and the job would stay open. */
    Decision unknownJob() {
        if (!situation.sender().staff()
                || turn.isAsked()
                || isAboutAlarm()
                || !decision.has(
                        DialogCommand.Start.class,
                        GeneralCommand.Unclear.class,
                        GeneralCommand.Complain.class,
                        GeneralCommand.Ask.class)) {
            return decision;
        }
        return JobNumber.in(said)
                .filter(number -> situation.tickets().stream()
                        .noneMatch(ticket -> ticket.number().equals(number)))
                .map(number -> Decision.of(new GeneralCommand.Work("list", number, "", true)))
                .orElse(decision);
    }

    private boolean isAboutAlarm() {
        return turn.subjects().has(Subject.Kind.ALARM) || decision.has(EmergencyCommand.class);
    }

    /** A question about a number that is none of the sender's is no enquiry, and is not about another ticket either. */
    Decision unknownTicket() {
        return JobNumber.askedAbout(said)
                .filter(number -> !situation.sender().staff() && !turn.isAsked() && !turn.withStaff())
                .filter(number -> situation.tickets().stream().noneMatch(ticket -> ticket.hasNumber(number)))
                .filter(number -> decision.meant()
                                .has(GeneralCommand.ListTickets.class, FollowUpCommand.ShowStatus.class)
                        || new QuestionReader(situation, said)
                                .read().stream().anyMatch(asked -> asked.topic().isAboutProgress()))
                .map(number -> Decision.of(new GeneralCommand.LookUpTicket(number)))
                .orElse(decision);
    }

    /** 搬不动，帮我约个师傅 names nothing, and asks for help with what the question before it was about. */
    Decision afterAnswer() {
        if (situation.asked().isEmpty()
                || !(decision.only() instanceof DialogCommand.Start start)
                || !turn.starts(
                        start, script -> script.opensTicket() && !script.answersQuestions() && !said.namesThing(script))
                || said.announcesMatter()
                || said.has(Cue.THANKS)
                || Secrecy.isPrivate(said)
                || (said.statesFault() && said.sureCategory().isPresent())) {
            return decision;
        }
        Clause all = said.read(situation.asked()).and(said);
        return Stream.concat(all.possibleCategories(), situation.scripts().reportScripts().stream())
                .filter(script -> script.isConcrete()
                        && !script.answersQuestions()
                        && said.read(situation.asked()).namesThing(script))
                .findFirst()
                .map(script -> decision.withCommands(List.of(turn.reports().start(script, all.words()))))
                .orElse(decision);
    }

    Decision onlyAsked() {
        boolean registers = decision.has(GeneralCommand.Ask.class, GeneralCommand.Unclear.class) || turn.startsReport();
        return registers && !turn.isAsked() && QuestionRule.mayApply(turn) && said.has(QuestionForms.ONLY_ASKED)
                ? Decision.of(new GeneralCommand.Inform("received"))
                : decision;
    }

    /** The next words may show that an enquiry was about a fault: 暖气啥时候能热, then 我家暖气不热. */
    Decision sharpenedEnquiry() {
        if (!(turn.subject() instanceof Subject.OfTicket about)
                || decision instanceof Decision.Confirm
                || decision.has(EmergencyCommand.class)
                || said.announcesMatter()) {
            return decision;
        }
        KnownTicket ticket = about.ticket();
        Clause asked = said.read(ticket.words());
        // Words that the bot has twice failed to understand were registered as they are.
        boolean saysNothing = situation.isScript(
                        ticket.script(),
                        script -> script.head().inPassing()
                                && script.head().about().isEmpty())
                && !asked.mayBeReport();
        if (!(saysNothing || ticket.isEnquiry(situation.scripts())) || !ticket.isOwn() || !ticket.isOpen()) {
            return decision;
        }
        return said.problem()
                // The company would read all words of the ticket.
                .filter(any -> Stream.of(asked, said).noneMatch(Secrecy::isPrivate))
                .filter(problem -> problem.isConcrete() && (said.statesFault() || said.isSureReport()))
                .map(Clause.Problem::script)
                .filter(script -> saysNothing
                        || asked.namesThing(script)
                        || asked.possibleCategories().anyMatch(script::equals))
                .map(script -> asRepair(ticket, script, asked))
                .orElse(decision);
    }

    /** Another office may be responsible now, with another deadline. And a repair needs a place. */
    private Decision asRepair(KnownTicket ticket, Script script, Clause asked) {
        Input.Words located = said.place().isClear()
                ? said.words()
                : said.words().withAnalysis(asked.words().analysis());
        return Decision.of(
                new FollowUpCommand.Recategorize(ticket, script.name(), said.words()),
                new FollowUpCommand.ShowStatus(ticket, Input.Words.of("")),
                located.place().isClear()
                        ? new FollowUpCommand.Relocate(ticket, located)
                        : new CorrectionCommand.AskRepair(Repair.PLACE, List.of(ticket), ""));
    }

    /** Lets somebody go on whose first few words name neither a problem nor a question: 物业在不, or a single character. */
    Decision opening() {
        if (turn.isChosen()) {
            return decision;
        }
        Command only = decision.only();
        if (onlyOpens(only)) {
            return Decision.of(goAhead());
        }
        if (only == null || turn.subject() != null || !situation.asked().isEmpty()) {
            return decision;
        }
        if (only instanceof GeneralCommand.Ask
                && turn.reports().unclear(said.words()) instanceof DialogCommand.Start asking
                && !QuestionReader.isKnown(said)) {
            // 停车的事你们管不管 names only a subject, and its script asks what is wrong.
            return decision.withCommands(List.of(asking));
        }
        boolean bare = decision instanceof Decision.Execute
                && !turn.isAsked()
                && situation.emergency() == null
                && !turn.withStaff()
                && said.length() <= FEW_LETTERS;
        return bare && namesNoMatter(only) ? Decision.of(turn.reports().unclear(said.words())) : decision;
    }

    /** The reply opens no dialog, so the words become no part of the report that follows. */
    private boolean isSalutation(@Nullable Command command) {
        return mayOpen()
                && command instanceof GeneralCommand.Unclear
                && turn.readings().shareOf(Label::isSalutation)
                        >= (turn.message().mayTellOfHarm() ? Thresholds.SMALL_TALK : Thresholds.LIKELY);
    }

    private boolean onlyOpens(@Nullable Command command) {
        return isSalutation(command) || isIntroduction(command);
    }

    /** A building serves the report that follows, so the bot then asks for that and keeps the words. */
    private Command goAhead() {
        boolean namesBuilding = said.place().isOne() && !said.place().wide() && PlaceWords.fitAnyBuilding(said.text());
        return namesBuilding ? turn.reports().unclear(said.words()) : new GeneralCommand.Inform("go-ahead");
    }

    private boolean mayOpen() {
        return !turn.isInStory()
                && !situation.isAsking(asked -> !asked.vague())
                && !turn.withStaff()
                && situation.emergency() == null
                && decision instanceof Decision.Execute
                && !said.statesFault();
    }

    /** The greeting's examples know introductions. The interpreter takes a street for an address, and 桂花园 for a report. */
    private boolean isIntroduction(@Nullable Command command) {
        return command != null
                && (command.is(GeneralCommand.Unclear.class, GeneralCommand.PassOn.class)
                        || turn.startsReport(command)
                        || givesNoHome(command))
                && mayOpen()
                && !turn.isExact()
                && !turn.message().mayTellOfHarm()
                && isGreeting(said)
                && said.parts().stream().allMatch(part -> isGreeting(part) || !part.mayBeReport());
    }

    private static boolean isGreeting(Clause words) {
        return words.category()
                .filter(script -> script.name().equals("greeting"))
                .isPresent();
    }

    /** A street and an estate's name only introduce the writer. Among several estates, the name of one is worth keeping. */
    private boolean givesNoHome(@Nullable Command command) {
        return command instanceof GeneralCommand.SetHome home
                && !turn.isAsked()
                && !PlaceWords.fitAnyBuilding(said.text())
                && (home.words().place().places().isEmpty()
                        || (home.words().place().wide()
                                && !turn.message().reader().directory().hasSeveralEstates()));
    }

    /** A script whose subject they name asks what is wrong by itself. */
    private boolean namesNoMatter(Command command) {
        if (command instanceof GeneralCommand.Ask
                || (command instanceof GeneralCommand.AnswerQuestions asked && !asked.isAboutOffice())) {
            return said.length() == 1
                    || (said.probability(label -> label.verb() == Verb.UNCLEAR
                                            || label.kind().equals("chat"))
                                    >= Thresholds.LIKELY
                            && !QuestionReader.isKnown(said));
        }
        return command instanceof DialogCommand.Start start
                && start.requests().size() == 1
                && !said.statesFault()
                && turn.starts(
                        start,
                        script -> script.opensTicket()
                                && !said.onlyNames(script)
                                && (script.head().inPassing()
                                        || (said.length() == 1
                                                && !start.request().place().named())));
    }
}
