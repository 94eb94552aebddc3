package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Grievance;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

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
                .map(company ->
                        decision.map(command -> command instanceof DialogCommand.Start start && turn.startsReport(start)
                                ? whole(start, company)
                                : command))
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
        return apart
                ? turn.withAttempts(List.of())
                        .withDecision(
                                Decision.of(new DialogCommand.Start(said.words().forScript(SCRIPT), false)))
                : turn;
    }

    private Command whole(DialogCommand.Start start, Script company) {
        List<Input.Words> requests = start.requests();
        // A report that came in pieces has more words than the message.
        Clause all = said.read(start.request()).contains(said.text()) ? said.read(start.request()) : said;
        Input.Words complaint = requests.stream()
                .filter(each -> each.script().equals(SCRIPT))
                .findFirst()
                .orElse(null);
        if (complaint == null) {
            return isAccusation(all, start.script(), company)
                    ? new DialogCommand.Start(
                            requests.get(0).withText(all.text()).forScript(SCRIPT), start.replaces())
                    : start;
        }
        boolean secret = requests.size() > 1 && new Grievance(all).wishesSecrecy();
        List<Input.Words> kept = requests.stream()
                .filter(each -> each.equals(complaint) || (!secret && standsAlone(each, all, company)))
                .toList();
        if (kept.size() == requests.size()) {
            return start;
        }
        Input.Words joined = complaint
                .withText(all.text())
                .forToday(requests.stream()
                        .anyMatch(each -> each.today() && (each.equals(complaint) || !kept.contains(each))));
        return DialogCommand.Start.of(
                Stream.concat(Stream.of(joined), kept.stream().filter(each -> !each.equals(complaint)))
                        .toList(),
                start.replaces());
    }

    /** Without a place of its own, a fault is a detail of what the company is accused of, and would be filed at the writer's door. */
    private static boolean standsAlone(Input.Words request, Clause all, Script company) {
        Clause fault = all.read(request);
        boolean accuses = (fault.has(Cue.COMPLAINT) && fault.namesThing(company))
                || new Grievance(fault).disputesFee(request.script());
        return !accuses
                && (fault.hasAddress()
                        || !all.has(Cue.COMPLAINT)
                        || (fault.statesFault() && all.length() - fault.length() <= BARE));
    }

    /** 物业把绿地卖了，我要举报 names the accused first. In 楼上太吵，物业不管，别说是我, that is a neighbour. */
    private boolean isAccusation(Clause words, String guessed, Script company) {
        boolean first = words.first().namesThing(company)
                && (!words.first().statesFault() || new Grievance(words.first()).disputesFee(guessed));
        boolean ofCompany =
                first || words.parts().stream().anyMatch(part -> part.has(Cue.COMPLAINT) && part.namesThing(company));
        boolean express = CompanyComplaint.complains(words, company) && !new Sentences(words).isLetter();
        boolean reports = first
                && !words.has(Cue.OTHERWISE)
                && words.affirmed().parts().stream()
                        .skip(1)
                        .anyMatch(part -> part.has(Cue.COMPLAINT) && part.length() <= BARE / 2);
        return express
                || (ofCompany && !words.accusesNeighbour(guessed) && (reports || new Grievance(words).wishesSecrecy()));
    }

    private boolean addsToCompanysTicket() {
        return decision.meant().named().anyMatch(this::mayBeWithCompany)
                && !decision.asks(Confirmation.Kind.DANGER)
                && decision.meant()
                        .all(command -> command.addsWords()
                                || command.is(
                                        GeneralCommand.PassOn.class,
                                        GeneralCommand.Unclear.class,
                                        FollowUpCommand.Urge.class));
    }

    private boolean mayBeWithCompany(KnownTicket ticket) {
        Clause report = said.read(ticket.words());
        return ticket.script().equals(SCRIPT)
                ? report.has(Cue.WRONG_FEE) && !report.has(Cue.COMPLAINT)
                : turn.isConcrete(ticket);
    }

    /** Anger about the job itself belongs on its ticket, unless the writer turns to the community. A wish alone accuses nobody. */
    private boolean accusesBesideTicket(Script company) {
        if (!said.namesThing(company) || said.has(Cue.OTHERWISE)) {
            return false;
        }
        boolean aboutJob = decision.has(FollowUpCommand.Complain.class, FollowUpCommand.Urge.class)
                && !new Grievance(said).namesCommunity();
        return (said.affirmed().has(Cue.COMPLAINT) && !aboutJob)
                || (said.parts().size() > 1 && new Grievance(said).wishesSecrecy());
    }
}
