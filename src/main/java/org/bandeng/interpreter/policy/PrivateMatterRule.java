package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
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

    /** Returns the script for private words; empty for others, or if the office has deleted it. */
    static Optional<String> scriptFor(Clause words) {
        return words.kind()
                .script()
                .filter(name -> words.situation().scripts().named(name).isPresent());
    }

    /** 男朋友把我拉黑了 has a word for a fault, but nothing that anybody could repair. */
    static boolean tellsOfRepair(Clause words) {
        return words.statesFault()
                && words.possibleCategories().anyMatch(script -> script.isConcrete() && words.namesThing(script));
    }

    /** The company would get a question about its business, and anger that has the category of a repair. */
    private Command asReport(Command command) {
        boolean forCompany = command instanceof GeneralCommand.Complain anger
                ? situation.isScript(anger.words().script(), Script::isConcrete)
                        && said.isKeptFrom(anger.words().script())
                : command instanceof GeneralCommand.Ask && said.kind() == MatterKind.ACCUSATION;
        return Optional.of(said)
                .filter(any -> forCompany
                        && !turn.startsReport()
                        && !situation.sender().staff())
                .flatMap(PrivateMatterRule::scriptFor)
                .<Command>map(script -> new DialogCommand.Start(said.words().forScript(script), false))
                .orElse(command);
    }

    private DialogCommand.Start forCommunity(DialogCommand.Start start) {
        // A report that came in pieces has more words than the message.
        Clause all = said.read(start.request()).contains(said.text()) ? said.read(start.request()) : said;
        return scriptFor(all)
                .filter(any -> start.requests().stream().anyMatch(each -> all.isKeptFrom(each.script())))
                .map(script -> withRepairs(start, all, script))
                .orElse(start);
    }

    /** The community's ticket has all words. A repair need not wait for it, if its own words give nothing away. */
    private DialogCommand.Start withRepairs(DialogCommand.Start start, Clause all, String script) {
        boolean personal = all.kind() == MatterKind.PERSONAL;
        List<Input.Words> repairs = (personal ? besidePersonalMatter(start, all) : besideAccusation(start, all))
                .filter(each -> situation.isScript(each.script(), Script::isConcrete))
                .filter(each -> !said.read(each).kind().isPrivate())
                .toList();
        if (personal && repairs.isEmpty() && tellsOfRepair(all)) {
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
                ? start.requests().stream()
                        .filter(each ->
                                said.read(each).statesFault() && said.read(each).hasAddress())
                : turn.as(CompanyComplaint::new).leadingFault(start.request(), all).stream();
    }

    /** A request with private words keeps only its clauses with a fault or an address. */
    private Stream<Input.Words> besidePersonalMatter(DialogCommand.Start start, Clause all) {
        return start.requests().stream().flatMap(request -> {
            Clause words = start.requests().size() > 1 ? said.read(request) : all;
            return !words.kind().isPrivate()
                    ? Stream.of(request).filter(any -> words.hasAddress() || tellsOfRepair(words))
                    : words.parts().stream()
                            .filter(part -> (part.statesFault() || part.hasAddress())
                                    && !part.kind().isPrivate())
                            .reduce(Clause::and)
                            .filter(PrivateMatterRule::tellsOfRepair)
                            .map(fault -> request.withText(fault.text()))
                            .stream();
        });
    }
}
