package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Grievance;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.DeadlineProtest;
import org.bandeng.nlu.MatterKind;

/**
 * Opens a ticket with the community for an accusation or a personal matter that would be added to something that the company reads.
 * The repair is still urged, reopened or rated, but without those words. Words that raise or move it stay on it.
 */
record PrivateAdditionRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        if (decision instanceof Decision.Confirm confirm && endsCompanysTicket(confirm)) {
            return Secrecy.scriptFor(said)
                    .map(script -> beforeQuestion(script, confirm))
                    .orElse(decision);
        }
        return Secrecy.scriptFor(said)
                .filter(script -> (addsToDraft() || addsToTicket(script) || isRemark()) && !isNeededForRepair())
                .filter(_ -> !accusesNeighbour())
                .map(this::apart)
                .orElseGet(this::withFailedRepair);
    }

    private boolean endsCompanysTicket(Decision.Confirm confirm) {
        return confirm.asks(Confirmation.Kind.WITHDRAW, Confirmation.Kind.SOLVED)
                && confirm.all(Command::addsWords)
                && confirm.question().tickets().stream()
                        .flatMap(number -> situation.ticket(number).stream())
                        .anyMatch(this::mayBeWithCompany);
    }

    /** 不用修了，你们师傅要红包 still gets the question whether to withdraw, but the company does not learn why. */
    private Decision beforeQuestion(String script, Decision.Confirm confirm) {
        Command report = new DialogCommand.Start(said.words().forScript(script), false);
        // A question that is asked again would note the unclear answer on the repair.
        return new Decision.Confirm(List.of(report), confirm.question().withWords(""), false);
    }

    /** 没修好，师傅还收了我的钱 is a complaint, and the repair has failed too. */
    private Decision withFailedRepair() {
        boolean failed = Secrecy.isPrivate(said)
                && decision instanceof Decision.Execute
                && decision.all(turn::startsReport)
                && said.first().isListed("not-fixed");
        return situation.reported().stream()
                .filter(ticket -> failed && ticket.awaitsVerdict())
                .findFirst()
                .map(ticket -> decision.withFirst(
                        new FollowUpCommand.NotFixed(ticket, true, said.first().words())))
                .orElse(decision);
    }

    private Decision apart(String script) {
        // After 停车的事, the words are the report itself.
        boolean replaces = addsToDraft() && situation.isAsking(OpenQuestion.OfDialog::vague);
        Decision steps = new Decision.Execute(
                decision.commands().stream().flatMap(this::withoutPrivateWords).toList());
        Command report = new DialogCommand.Start(said.words().forScript(script), replaces);
        // A report that came last would end the question whether to reopen the repair.
        return steps.each(FollowUpCommand.NotFixed.class).allMatch(FollowUpCommand.NotFixed::sure)
                ? steps.withLast(report)
                : steps.withFirst(report);
    }

    private Stream<Command> withoutPrivateWords(Command command) {
        Input.Words none = Input.Words.of("");
        return switch (command) {
            // The question for a missing score would hold the private ticket up.
            case FollowUpCommand.Rate rate
            when rate.score() > 0 ->
                Stream.of(new FollowUpCommand.Rate(rate.ticket(), rate.score(), rate.stated(), "", none));
            case FollowUpCommand.NotFixed doubt
            when !admitsRepair() -> {
                boolean plain = said.parts().size() > 1 && !Secrecy.isPrivate(said.first());
                boolean sure = doubt.sure() || said.parts().stream().anyMatch(part -> part.isListed("not-fixed"));
                yield Stream.of(new FollowUpCommand.NotFixed(
                        doubt.ticket(), sure, plain ? said.first().words() : none));
            }
            case FollowUpCommand.Comment comment when isOwnDetail(comment) -> Stream.of(comment);
            case FollowUpCommand.Urge urge -> Stream.of(new FollowUpCommand.Urge(urge.ticket(), none));
            default -> Stream.empty();
        };
    }

    /** A message may have been cut in two. Half of an accusation would show who has made it. */
    private boolean isOwnDetail(FollowUpCommand.Comment comment) {
        Clause piece = said.read(comment.words());
        return piece.length() < said.length()
                && (piece.statesFault()
                        || piece.hasAddress()
                        || piece.hasPersonalData()
                        || comment.reply().equals("visit-time"))
                && !Secrecy.isPrivate(piece);
    }

    /** 修是修好了，但是… objects to the repairer and not to the repair, unless a fault follows. */
    private boolean admitsRepair() {
        return said.first().has(Cue.REPAIRED)
                && said.parts().stream()
                        .noneMatch(part -> part.isListed("not-fixed")
                                || (part.has(Cue.PERSISTS) && !Secrecy.isPrivate(part))
                                || part.statesFault());
    }

    /** After a complaint about a neighbour, 他 is that neighbour, and a wish to stay anonymous must stand on that ticket. */
    private boolean accusesNeighbour() {
        return Secrecy.kindOf(said) == MatterKind.ACCUSATION
                && !said.has(Cue.REPAIRER)
                && !situation.isScript("property-mgmt", company -> new Grievance(said, company).namesCompanyOrStaff())
                && decision.named().anyMatch(ticket -> said.read(ticket.words()).accusesNeighbour(ticket.script()));
    }

    private boolean isNeededForRepair() {
        boolean cannotWait = (said.statesFault() && said.today().isPresent()) || said.protest() != DeadlineProtest.NONE;
        // Without the question which ticket is meant, none would be rated or reopened.
        boolean undecided = decision instanceof Decision.Clarify
                && decision.meant().has(FollowUpCommand.Rate.class, FollowUpCommand.NotFixed.class);
        return cannotWait || undecided || (Secrecy.kindOf(said) == MatterKind.PERSONAL && explainsRepair());
    }

    /** An illness may be why a fault matters, the reason for a hurry, or a part of an answer. */
    private boolean explainsRepair() {
        Clause last = said.parts().getLast();
        boolean hurries = decision.has(FollowUpCommand.Urge.class)
                || (last.has(Cue.HURRY) && !last.isQuestion() && !Secrecy.isPrivate(last));
        boolean answers = turn.subject() instanceof Subject.OfTicket about
                ? about.ticket().lastWord() == KnownTicket.LastWord.ASSIGNEES
                : said.hasAddress();
        return Secrecy.tellsOfRepair(said) || hurries || answers;
    }

    private boolean addsToDraft() {
        return situation.isTakingReport()
                && situation.askingScript().filter(this::mayReachCompany).isPresent()
                && decision instanceof Decision.Execute
                && decision.any(PrivateAdditionRule::joinsDraft)
                && decision.all(command -> joinsDraft(command)
                        || command.is(
                                GeneralCommand.PassOn.class,
                                GeneralCommand.Ask.class,
                                GeneralCommand.AnswerQuestions.class));
    }

    private boolean mayReachCompany(Script script) {
        return script.isConcrete() && Secrecy.isKeptFrom(said, script.name());
    }

    private static boolean joinsDraft(Command command) {
        return command.is(DialogCommand.Answer.class, DialogCommand.AddDetail.class, GeneralCommand.Complain.class)
                || (command instanceof GeneralCommand.AnswerQuestions asked && asked.withReport());
    }

    /** The company reads the remark on a rating. Having been asked, many tell only then what its repairer has done. */
    private boolean isRemark() {
        return situation.isAskedBy("survey")
                && !Secrecy.isPlainRemark(said)
                && situation.isAsking(OpenQuestion.OfDialog::isForText)
                && situation.reported().stream()
                        .filter(KnownTicket::rated)
                        .limit(1)
                        .anyMatch(this::mayBeWithCompany)
                && decision.all(command ->
                        command.addsWords() || command.is(DialogCommand.Answer.class, GeneralCommand.Complain.class));
    }

    private boolean addsToTicket(String script) {
        Decision meant = decision.meant();
        return tickets(meant).anyMatch(this::mayBeWithCompany)
                && meant.all(command -> command.addsWords()
                        || (command instanceof DialogCommand.Start start
                                && start.requests().size() == 1
                                && start.script().equals(script))
                        || command.is(
                                FollowUpCommand.Comment.class,
                                FollowUpCommand.Urge.class,
                                FollowUpCommand.AskAbout.class,
                                FollowUpCommand.Rate.class,
                                FollowUpCommand.NotFixed.class,
                                GeneralCommand.Ask.class,
                                GeneralCommand.AnswerQuestions.class,
                                GeneralCommand.PassOn.class,
                                GeneralCommand.Unclear.class,
                                GeneralCommand.MessageToStaff.class));
    }

    private boolean mayBeWithCompany(KnownTicket ticket) {
        return turn.as(AccusationRule::new).mayBeWithCompany(ticket);
    }

    /** A question that has no answer is added to the ticket that it follows. */
    private Stream<KnownTicket> tickets(Decision meant) {
        return Stream.concat(
                meant.named(),
                meant.each(GeneralCommand.AnswerQuestions.class)
                        .flatMap(asked -> situation.reported().stream()
                                .filter(ticket -> ticket.number().equals(asked.ticket()))));
    }
}
