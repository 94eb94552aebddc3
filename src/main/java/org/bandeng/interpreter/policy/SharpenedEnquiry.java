package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Repair;

/** Turns an enquiry into a repair when the next words show that it was about a fault: 暖气啥时候能热, then 我家暖气不热. */
record SharpenedEnquiry(ProblemReader problems, KnownTicket ticket) {

    /** Returns empty if the guess stands. */
    Optional<Decision> of(Decision guessed) {
        String text = problems.message().text();
        if (!(ticket.isEnquiry(problems.situation().scripts()) || saysNothing())
                || !ticket.isOwn()
                || !ticket.isOpen()
                || guessed instanceof Decision.Confirm
                || NewMatter.hasCue(text)) {
            return Optional.empty();
        }
        return problems.problemIn(text)
                .filter(problem -> AnswerPatterns.describesProblem(text) || problems.isSureReport(text))
                .map(ProblemReader.Problem::script)
                .filter(script -> ProblemReader.isConcrete(script) && (saysNothing() || wasAskedAbout(script)))
                .map(script -> new Decision.Execute(List.of(
                        new FollowUpCommand.Recategorize(
                                ticket, script.name(), problems.message().words()),
                        // Another office may be responsible now, with another deadline.
                        new FollowUpCommand.ShowStatus(ticket, Input.Words.of("")),
                        locate())));
    }

    /** Words that the bot has twice failed to understand were registered as they are: a greeting with a name and an address. */
    private boolean saysNothing() {
        return problems.situation().scripts().named(ticket.script()).stream()
                        .anyMatch(script -> script.head().inPassing()
                                && script.head().about().isEmpty())
                && !problems.namesProblem(ticket.words());
    }

    private boolean wasAskedAbout(Script script) {
        return ProblemReader.namesThing(ticket.words(), script)
                || problems.possibleCategories(ticket.words()).anyMatch(script::equals);
    }

    /** An enquiry needs no place, but a repair does. */
    private Command locate() {
        Input.Words words = problems.message().words();
        Input.Words asked = problems.message().words(ticket.words());
        Input.Words located = words.analysis().place().isClear() ? words : words.withAnalysis(asked.analysis());
        return located.analysis().place().isClear()
                ? new FollowUpCommand.Relocate(ticket, located)
                : new CorrectionCommand.AskRepair(Repair.PLACE, List.of(ticket), "");
    }
}
