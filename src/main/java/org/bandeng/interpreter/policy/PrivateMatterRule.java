package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.MatterKind;

/**
 * Gives the community a new request that reads like an accusation or a personal matter, whatever its category. {@link AccusationRule}
 * does so for those who say that they complain, but most people just tell what has happened.
 */
record PrivateMatterRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        return decision.map(command -> command instanceof DialogCommand.Start start && turn.startsReport(start)
                ? forCommunity(start)
                : asReport(command));
    }

    /** The company would get a question about its business, and anger that has the category of a repair. An express accusation gets its ticket however unsure the model is. */
    private Command asReport(Command command) {
        boolean forCompany = command instanceof GeneralCommand.Complain anger
                ? isMoreThanAnger(anger.words().script())
                : (command instanceof GeneralCommand.Ask
                                || (command instanceof GeneralCommand.Unclear && said.has(Cue.COMPLAINT)))
                        && Secrecy.kindOf(said) == MatterKind.ACCUSATION;
        return Optional.of(said)
                .filter(any -> forCompany
                        && !turn.startsReport()
                        && !situation.sender().staff())
                .flatMap(Secrecy::scriptFor)
                .<Command>map(script -> new DialogCommand.Start(said.words().forScript(script), false))
                .orElse(command);
    }

    /** After 我要举报物业收黑钱, the question what has happened would take a repair for its answer. */
    private boolean isMoreThanAnger(String script) {
        return script.isEmpty()
                ? Secrecy.kindOf(said) == MatterKind.ACCUSATION && said.has(Cue.COMPLAINT) && !turn.isAsked()
                : situation.isScript(script, Script::isConcrete) && Secrecy.isKeptFrom(said, script);
    }

    private DialogCommand.Start forCommunity(DialogCommand.Start start) {
        // The complaint has its own ticket already, and the next rule decides which repairs may stay beside it.
        if (start.requests().size() > 1 && start.script().equals("property-mgmt")) {
            return start;
        }
        // The company does not read this category, so a language model's choice of it can stand.
        if (turn.isChosen() && start.requests().size() == 1 && start.script().equals("other")) {
            return start;
        }
        // A report that came in pieces has more words than the message.
        Clause all = said.read(start.request()).contains(said.text()) ? said.read(start.request()) : said;
        // A grumble was asked about, and the answer is a plain fault: 物业光会收钱, then 我车位被占了.
        boolean explained =
                !said.contains(all.text()) && (said.statesFault() || turn.isChosen()) && !Secrecy.isPrivate(said);
        return Secrecy.scriptFor(all)
                .filter(any -> !explained)
                .filter(any -> start.requests().stream().anyMatch(each -> Secrecy.isKeptFrom(all, each.script())))
                .map(script -> withRepairs(start, all, script))
                .orElse(start);
    }

    /** The community's ticket has all words. A repair need not wait for it, if its own words give nothing away. */
    private DialogCommand.Start withRepairs(DialogCommand.Start start, Clause all, String script) {
        boolean personal = Secrecy.kindOf(all) == MatterKind.PERSONAL;
        List<Input.Words> repairs = (personal ? besidePersonalMatter(start, all) : besideAccusation(start, all))
                .filter(each -> situation.isScript(each.script(), Script::isConcrete))
                .filter(each -> !Secrecy.isPrivate(said.read(each)))
                .toList();
        if (personal && repairs.isEmpty() && Secrecy.tellsOfRepair(all)) {
            // The fault cannot be told apart from the trouble, and a frail person must not wait longer than others.
            return start;
        }
        boolean today = start.requests().stream().anyMatch(Input.Words::today)
                && repairs.stream().noneMatch(Input.Words::today);
        Input.Words whole =
                start.requests().get(0).withText(all.text()).forScript(script).forToday(today);
        return DialogCommand.Start.of(
                Stream.concat(Stream.of(whole), repairs.stream()).toList(), start.replaces());
    }

    /** Without an address of its own, a fault is a detail of the accusation, and would be filed at the writer's door. */
    private Stream<Input.Words> besideAccusation(DialogCommand.Start start, Clause all) {
        return start.requests().size() > 1
                ? start.requests().stream().filter(each -> standsAlone(said.read(each), all))
                : turn.as(CompanyComplaint::new).leadingFault(start.request(), all).stream();
    }

    private static boolean standsAlone(Clause fault, Clause all) {
        return (fault.statesFault() && fault.hasAddress()) || Secrecy.opensWithUrgentFault(all, fault);
    }

    /** A request with private words keeps only its clauses with a fault or an address. */
    private Stream<Input.Words> besidePersonalMatter(DialogCommand.Start start, Clause all) {
        return start.requests().stream().flatMap(request -> {
            Clause words = start.requests().size() > 1 ? said.read(request) : all;
            return !Secrecy.isPrivate(words)
                    ? Stream.of(request).filter(any -> words.hasAddress() || Secrecy.tellsOfRepair(words))
                    : words.parts().stream()
                            .filter(part -> (part.statesFault() || part.hasAddress()) && !Secrecy.isPrivate(part))
                            .reduce(Clause::and)
                            .filter(Secrecy::tellsOfRepair)
                            .map(fault -> request.withText(fault.text()))
                            .stream();
        });
    }
}
