package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.clause.Sentences;
import org.bandeng.interpreter.command.DialogCommand;

/**
 * Gives an express complaint about the property company its own ticket beside the fault. On the fault's ticket, it would reach only
 * that company's repairer.
 */
record CompanyComplaint(Turn turn, Clause said) {

    private static final String SCRIPT = "property-mgmt";

    CompanyComplaint(Turn turn) {
        this(turn, turn.said());
    }

    Decision apply() {
        return turn.situation()
                .scripts()
                .named(SCRIPT)
                .filter(company -> complainsOf(company) && !new Sentences(said).isLetter())
                .map(company -> turn.decision()
                        .map(command -> command instanceof DialogCommand.Start start && isOneFault(start)
                                ? separated(start, company)
                                : command))
                .orElse(turn.decision());
    }

    /** A threat is a part of the report: 再不修我就投诉物业. */
    private boolean complainsOf(Script company) {
        return said.has(Cue.COMPLAINT)
                && !said.has(Cue.OTHERWISE)
                && said.affirmed().parts().stream()
                        .anyMatch(part -> part.has(Cue.COMPLAINT) && part.namesThing(company));
    }

    private boolean isOneFault(DialogCommand.Start start) {
        return start.requests().size() == 1 && turn.starts(start, Script::isConcrete);
    }

    /** The complaint keeps all words, because the fault is its reason. It comes first, so that later messages belong to the fault. */
    private DialogCommand.Start separated(DialogCommand.Start start, Script company) {
        Input.Words request = start.request();
        Input.Words complaint = request.withText(said.text()).forScript(SCRIPT);
        List<Input.Words> requests = said.read(request).parts().stream()
                .filter(part -> !isOnlyAbout(company, part))
                .reduce(Clause::and)
                .filter(fault -> !Problems.concreteIn(fault).isEmpty())
                .map(fault -> List.of(complaint.forToday(false), request.withText(fault.text())))
                .orElse(List.of(complaint));
        return DialogCommand.Start.of(requests, start.replaces());
    }

    private static boolean isOnlyAbout(Script company, Clause part) {
        return !part.statesFault()
                && (part.has(Cue.COMPLAINT)
                        || (!part.hasAddress() && part.possibleCategories().anyMatch(company::equals)));
    }
}
