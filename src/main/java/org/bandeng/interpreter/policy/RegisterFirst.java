package org.bandeng.interpreter.policy;

import java.util.Optional;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.ReportPlace;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Settles the place of each report that need not wait for one, so that its script skips the question. */
record RegisterFirst(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        return decision.map(this::settled);
    }

    private Command settled(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return DialogCommand.Start.of(
                    start.requests().stream().map(this::settled).toList(), start.replaces());
        }
        if (command instanceof GeneralCommand.Complain complaint) {
            return new GeneralCommand.Complain(settled(complaint.words()));
        }
        // After 停车的事, the answer is the report.
        if (command instanceof DialogCommand.Answer answer
                && situation.isAsking(asked -> asked.vague() && asked.isForText())) {
            Input.Words words = answer.words();
            Clause all = said.read(situation.opening()).and(said.read(words));
            return new DialogCommand.Answer(situation
                    .askingScript()
                    .flatMap(script -> located(words.place().named() ? words : words.at(all.place()), all, script))
                    .orElse(words));
        }
        return command;
    }

    private Input.Words settled(Input.Words request) {
        return situation
                .scripts()
                .named(request.script())
                .flatMap(script -> located(request, said.read(request), script))
                .orElse(request);
    }

    private Optional<Input.Words> located(Input.Words words, Clause report, Script script) {
        return script.registersFirst()
                ? new ReportPlace(turn.message().reader(), script.name(), report.text())
                        .settled(words.place(), script)
                        .map(words::at)
                : Optional.empty();
    }
}
