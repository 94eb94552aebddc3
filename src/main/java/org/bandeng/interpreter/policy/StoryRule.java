package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Keeps a story whole: a report has all the words of its messages, and each piece votes for its category. */
record StoryRule(Turn turn, Situation situation, Clause said, Decision decision) {

    /** By themselves, these are the sender's own business, which the repairer need not read. */
    private static final Class<?>[] PERSONAL = {
        GeneralCommand.Ask.class,
        GeneralCommand.RequestPerson.class,
        GeneralCommand.SetHome.class,
        GeneralCommand.SetContact.class,
        GeneralCommand.Inform.class
    };

    Decision apply() {
        Decision whole =
                decision.commands().stream().filter(StoryRule::takesWords).count() == 1
                        ? decision.map(this::withAllWords)
                        : decision;
        return ticket().flatMap(this::otherCategory).map(whole::withLast).orElse(whole);
    }

    /** Returns the ticket whose story the whole message goes on with. Once somebody has accepted it, its text stays as they have read it. */
    Optional<KnownTicket> ticket() {
        if (!(turn.subject() instanceof Subject.OfTicket about) || about.ours() || turn.isExact() || turn.withStaff()) {
            return Optional.empty();
        }
        boolean otherMatter = decision instanceof Decision.Clarify
                || turn.startsReport()
                || decision.has(
                        EmergencyCommand.class,
                        GeneralCommand.Feature.class,
                        GeneralCommand.AnswerFeature.class,
                        GeneralCommand.Work.class)
                || (decision instanceof Decision.Execute && decision.all(command -> command.is(PERSONAL)));
        return Optional.of(about.ticket())
                .filter(ticket -> !otherMatter && ticket.isOwn() && ticket.status() == KnownTicket.Status.DISPATCHED)
                .filter(ticket -> decision.named().allMatch(ticket::equals))
                .filter(ticket -> !Secrecy.isPrivate(said)
                        || !turn.as(AccusationRule::new).mayBeWithCompany(ticket));
    }

    /** Returns whether a command brings its part of the message to a report, a ticket or a feature. */
    private static boolean takesWords(Command command) {
        return command.is(
                DialogCommand.class, FollowUpCommand.class, GeneralCommand.Ask.class, GeneralCommand.Complain.class);
    }

    private Command withAllWords(Command command) {
        if (command instanceof DialogCommand.Start start
                && turn.startsReport(start)
                && start.requests().size() == 1
                && said.contains(start.request().text())
                && !(decision instanceof Decision.Confirm)) {
            return new DialogCommand.Start(start.request().withText(said.text()), start.replaces());
        }
        // Any other question than one for the progress may get no answer, and then adds itself to the report.
        return command instanceof DialogCommand.AddDetail detail
                        && decision.each(GeneralCommand.AnswerQuestions.class)
                                .flatMap(asked -> asked.questions().stream())
                                .allMatch(question -> question.topic().isAboutProgress())
                ? new DialogCommand.AddDetail(detail.words().withText(said.text()))
                : command;
    }

    /** A category that differs from the vote so far is somebody's choice, and stays. So it does after a mere remark: 敲门大点声. */
    private Optional<Command> otherCategory(KnownTicket ticket) {
        if (turn.isChosen() || turn.isAside() || !decision.keepsWords()) {
            return Optional.empty();
        }
        List<String> pieces = new ArrayList<>(List.of(ticket.words()));
        pieces.addAll(situation.storyOf(ticket));
        boolean voted = turn.reports().category(pieces).equals(ticket.script())
                && (said.isReport() || !said.isShort())
                && !said.read(ticket.words()).isTaught();
        pieces.add(said.text());
        boolean grievance = ticket.isEnquiry(situation.scripts()) && isReport(pieces);
        return Optional.of(turn.reports().category(pieces))
                .filter(category -> (voted || grievance) && !category.equals(ticket.script()))
                .flatMap(situation.scripts()::named)
                .filter(script -> !script.answersQuestions() && (script.isConcrete() || grievance))
                .filter(script -> !said.isShort() || said.statesFault() || said.namesThing(script))
                // The company would read the ticket in its new category.
                .filter(script -> !Secrecy.isPrivate(said) && !Secrecy.isPrivate(said.read(ticket.words())))
                .map(script -> new CorrectionCommand.ReplaceCategory(ticket, script.name(), script.title()));
    }

    /** A story may begin with a question. It is a report once its joined text would be one. */
    private boolean isReport(List<String> pieces) {
        Clause story = said.read(turn.reports().textOf(pieces));
        return !said.isShort()
                && (story.mayBeReport()
                        || (!said.isQuestion() && said.isSureReport())
                        || new Sentences(story).isLetter());
    }
}
