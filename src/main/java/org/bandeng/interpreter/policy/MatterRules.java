package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.function.UnaryOperator;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Repair;

/** The part of {@link CommandPolicy} that gives each matter one ticket, whatever the reading. */
record MatterRules(Situation situation, Message message) {

    /** @param exact whether the decision comes from exact words, which leave only the count of the tickets open */
    Decision applyTo(Decision decision, boolean exact) {
        if (!mayApply(decision) || situation.texts().isListed(Repair.OTHER_MATTER, message.text())) {
            return decision;
        }
        ProblemReader problems = new ProblemReader(situation, message);
        RepeatedReports repeats = new RepeatedReports(situation, message, problems);
        SeveralTickets several = new SeveralTickets(situation, message, problems);
        if (exact) {
            return several.answerForAll().orElseGet(() -> withCommands(decision, repeats::applyTo));
        }
        return repeats.sentTwice()
                .or(several::answerForAll)
                .or(() -> several.merge(decision))
                .or(() -> new CorrectedProblems(situation, message, problems).insteadOf(decision))
                .orElseGet(() -> {
                    Decision counted = withCommands(decision, new ReportParts(situation, message, problems)::applyTo);
                    Decision polite = new PoliteWords(situation, message, problems)
                            .applyTo(withCommands(counted, repeats::applyTo));
                    return withCommands(several.forAll(polite), new AngryWords(situation, message, problems)::applyTo);
                });
    }

    /** Emergencies have their own rules, and what a feature or an assignee's script waits for is no report. */
    private boolean mayApply(Decision decision) {
        Situation.Emergency open = situation.emergency();
        return (open == null || open.calledOff())
                && !situation.isAskedBy("emergency")
                && !situation.isAskedBy("work")
                && decision.commands().stream()
                        .noneMatch(command ->
                                command instanceof EmergencyCommand || command instanceof GeneralCommand.AnswerFeature);
    }

    /** Changes the commands that run at once, and keeps the question. */
    static Decision withCommands(Decision decision, UnaryOperator<List<Command>> change) {
        if (decision instanceof Decision.Confirm confirm) {
            return new Decision.Confirm(change.apply(confirm.commands()), confirm.question(), confirm.again());
        }
        return decision instanceof Decision.Execute
                ? new Decision.Execute(change.apply(decision.commands()))
                : decision;
    }

    /** Returns the commands of a decision, with the one whose ticket it would ask for. */
    static List<Command> meant(Decision decision) {
        return decision instanceof Decision.Clarify which ? List.of(which.command()) : decision.commands();
    }
}
