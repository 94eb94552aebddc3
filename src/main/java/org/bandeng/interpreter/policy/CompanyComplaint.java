package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Grievance;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.clause.Secrecy;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.DialogCommand;

/**
 * Gives an express complaint about the property company its own ticket beside the fault. On the fault's ticket, it would reach only
 * that company's repairer.
 */
record CompanyComplaint(Turn turn, Situation situation, Clause said, Decision decision) {

    private static final String SCRIPT = "property-mgmt";

    private static final int OPENING_CLAUSES = 3;

    Decision apply() {
        return decision.map(command ->
                command instanceof DialogCommand.Start start && start.requests().size() == 1
                        ? situation
                                .scripts()
                                .named(SCRIPT)
                                .flatMap(company -> separated(start, company))
                                .orElse(start)
                        : command);
    }

    /** The complaint keeps all words, because the fault is its reason. It comes first, so that later messages belong to the fault. */
    private Optional<DialogCommand.Start> separated(DialogCommand.Start start, Script company) {
        Input.Words request = start.request();
        // A report that came in pieces has more words than the message.
        Clause requested = said.read(request);
        Clause all = requested.contains(said.text()) ? requested : said;
        boolean readAsComplaint = start.script().equals(SCRIPT);
        if (!(readAsComplaint
                        ? openingFault(all).isPresent()
                        : turn.starts(start, Script::isConcrete) && new Grievance(all, company).complainsOfCompany())
                || new Sentences(all).isLetter()) {
            return Optional.empty();
        }
        Input.Words complaint = request.withText(all.text()).forScript(SCRIPT);
        List<Input.Words> requests = (readAsComplaint
                        ? leadingFault(request, all)
                        : withoutComplaint(all, company)
                                .filter(fault -> !Problems.concreteIn(fault).isEmpty())
                                .map(fault -> request.withText(fault.text()).forScript(start.script())))
                .map(fault -> List.of(complaint.forToday(false), fault))
                .orElse(List.of(complaint));
        return Optional.of(DialogCommand.Start.of(requests, start.replaces()));
    }

    /** Returns the opening of a request as a repair, if its fault has an address of its own or cannot wait. */
    Optional<Input.Words> leadingFault(Input.Words request, Clause all) {
        return openingFault(all)
                .flatMap(fault -> Problems.concreteIn(fault).stream()
                        .findFirst()
                        .map(problem -> request.withText(fault.text())
                                .forScript(problem.script().name())));
    }

    /** The repair must not wait for the community because a complaint follows it. A language model's category stays. */
    private Optional<Clause> openingFault(Clause words) {
        List<Clause> parts = words.parts();
        // A greeting or the address may stand before the fault, with a comma.
        return IntStream.range(1, Math.min(parts.size(), OPENING_CLAUSES + 1))
                .mapToObj(count -> parts.subList(0, count))
                .takeWhile(opening -> !turn.isChosen()
                        && (opening.size() == 1 || opening.stream().noneMatch(Secrecy::isPrivate)))
                .flatMap(opening -> opening.stream().reduce(Clause::and).stream())
                .filter(Clause::statesFault)
                .findFirst()
                .filter(fault -> (fault.hasAddress() || fault.today().isPresent()) && !fault.isPastOrSupposed());
    }

    private static Optional<Clause> withoutComplaint(Clause words, Script company) {
        return words.parts().stream()
                .filter(part -> !isOnlyAbout(company, part))
                .filter(part -> part.statesFault() || part.hasAddress() || !Secrecy.isPrivate(part))
                .reduce(Clause::and);
    }

    private static boolean isOnlyAbout(Script company, Clause part) {
        return !part.statesFault()
                && (part.has(Cue.COMPLAINT)
                        || (!part.hasAddress() && part.possibleCategories().anyMatch(company::equals)));
    }
}
