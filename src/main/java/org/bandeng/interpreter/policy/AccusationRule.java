package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Grievance;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.MatterKind;

/**
 * Keeps an accusation of the property company whole, and off the tickets that the company reads. It holds whichever model has read the
 * words, because a piece of them on a repair would show who has accused whom.
 */
record AccusationRule(Turn turn, Situation situation, Clause said, Decision decision) {
    private static final String SCRIPT = "property-mgmt";

    /** So many letters hold 我要投诉物业不作为, but not what somebody has done. */
    private static final int BARE = 10;

    /** Runs before the rules that place a report. */
    Decision keptWhole() {
        return situation
                .scripts()
                .named(SCRIPT)
                .map(company -> decision.map(command -> whole(command, company)))
                .orElse(decision);
    }

    /** Runs after the rules that add doubtful words to the latest ticket. */
    Turn keptApart() {
        boolean apart = addsToCompanysTicket()
                && situation
                        .scripts()
                        .named(SCRIPT)
                        .filter(this::accusesBesideTicket)
                        .isPresent();
        return apart ? turn.withAttempts(List.of()).withDecision(Decision.of(complaint(said.words(), false))) : turn;
    }

    private static Command complaint(Input.Words words, boolean replaces) {
        return new DialogCommand.Start(words.forScript(SCRIPT), replaces);
    }

    private Command whole(Command command, Script company) {
        if (command instanceof GeneralCommand.Ask
                && !turn.startsReport()
                && new Grievance(said, company).accusesWithoutAsking()) {
            return complaint(said.words(), false);
        }
        if (!(command instanceof DialogCommand.Start start) || !turn.startsReport(start)) {
            return command;
        }
        // A report that came in pieces has more words than the message.
        Clause all = said.read(start.request()).contains(said.text()) ? said.read(start.request()) : said;
        Input.Words first = start.requests().get(0);
        Script guessed = situation.scripts().named(start.script()).orElseThrow();
        return start.requests().stream()
                .filter(each -> each.script().equals(SCRIPT))
                .findFirst()
                .<Command>map(complaint -> withoutTellingParts(start, complaint, new Grievance(all, company)))
                .or(() -> Optional.of(complaint(first.withText(all.text()), start.replaces()))
                        .filter(any -> new Grievance(all, company).accuses(guessed)))
                .or(() -> continuedComplaint(guessed))
                .orElse(start);
    }

    private DialogCommand.Start withoutTellingParts(DialogCommand.Start start, Input.Words complaint, Grievance all) {
        List<Input.Words> others = start.requests().stream()
                .filter(each -> !each.equals(complaint))
                .toList();
        boolean secret = !others.isEmpty() && all.wishesSecrecy();
        List<Input.Words> kept = others.stream()
                .filter(each -> !secret && standsAlone(each, all))
                .toList();
        if (kept.equals(others)) {
            return start;
        }
        boolean today = start.requests().stream().anyMatch(each -> each.today() && !kept.contains(each));
        return DialogCommand.Start.of(
                Stream.concat(Stream.of(complaint.withText(all.words().text()).forToday(today)), kept.stream())
                        .toList(),
                start.replaces());
    }

    /** Without a place of its own, a fault is a detail of what the company is accused of, and would be filed at the writer's door. */
    private boolean standsAlone(Input.Words request, Grievance all) {
        Clause fault = said.read(request);
        Grievance part = new Grievance(fault, all.company());
        boolean bare = fault.statesFault() && all.words().length() - fault.length() <= BARE;
        return !part.complainsOfCompany()
                && Secrecy.kindOf(fault) != MatterKind.ACCUSATION
                && !part.disputesFee(request.script())
                && (fault.hasAddress() || !all.complains() || bare || Secrecy.opensWithUrgentFault(all.words(), fault));
    }

    /** 他还收了我两条烟, just after a complaint or a personal matter, names no matter of its own. */
    private Optional<Command> continuedComplaint(Script guessed) {
        return situation.reported().stream()
                .filter(ticket -> ticket.isOpen() && ticket.isOwn() && ticket.isInTalk())
                .findFirst()
                .filter(ticket -> ticket.script().equals(SCRIPT) || Secrecy.isPrivate(said.read(ticket.words())))
                .filter(ticket -> !mayBeWithCompany(ticket) && guessed.asksForPlace())
                .filter(any -> !said.statesFault()
                        && !said.hasAddress()
                        && !said.namesThing(guessed)
                        && !said.announcesMatter()
                        && !said.accusesNeighbour("other")
                        // To the model, whatever 他 does sounds like a neighbour.
                        && said.sureCategory()
                                .filter(sure -> !sure.name().equals("neighbour-dispute"))
                                .isEmpty())
                .map(ticket -> FollowUpCommand.Comment.plain(ticket, said.words()));
    }

    private boolean addsToCompanysTicket() {
        return decision.meant().named().anyMatch(this::mayBeWithCompany)
                && !decision.asks(Confirmation.Kind.DANGER)
                && decision.meant()
                        .all(command -> command.addsWords()
                                || command.is(
                                        FollowUpCommand.Comment.class,
                                        FollowUpCommand.Urge.class,
                                        GeneralCommand.PassOn.class,
                                        GeneralCommand.Unclear.class,
                                        GeneralCommand.MessageToStaff.class));
    }

    /** A ticket that the company has not had yet may still get there, with its estate or by moving up from the building. */
    boolean mayBeWithCompany(KnownTicket ticket) {
        return ticket.withCompany() || isCompanysKind(ticket);
    }

    private boolean isCompanysKind(KnownTicket ticket) {
        Clause report = said.read(ticket.words());
        return ticket.script().equals(SCRIPT)
                ? (report.has(Cue.WRONG_FEE) || Secrecy.kindOf(report) == MatterKind.BILL)
                        && !report.has(Cue.COMPLAINT)
                        && !Secrecy.isPrivate(report)
                : turn.isConcrete(ticket)
                        && (!ticket.isEnquiry(situation.scripts()) || Secrecy.isCompanyBusiness(report));
    }

    /** Anger about the job itself belongs on its ticket, unless the writer turns to the community. A wish alone accuses nobody. */
    private boolean accusesBesideTicket(Script company) {
        Grievance words = new Grievance(said, company);
        if (!(words.namesCompanyOrStaff() || said.has(Cue.REPAIRER)) || said.has(Cue.OTHERWISE)) {
            return false;
        }
        boolean aboutJob = decision.has(FollowUpCommand.Complain.class, FollowUpCommand.Urge.class);
        boolean accuses = aboutJob
                ? words.complains() && words.namesCommunity()
                : words.complains() || (words.namesCommunity() && !said.isQuestion());
        return accuses || (said.parts().size() > 1 && words.wishesSecrecy());
    }
}
