package org.bandeng.interpreter.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.PlaceChange;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.reading.PlaceAnswer;

/** Takes a place for the report that is not registered yet. Its reply shows the place, so it needs no question. */
record DraftPlaceRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        return situation
                .dialogQuestion()
                .filter(asked -> situation.hasDraft()
                        && PlaceRule.mayApply(turn)
                        && !asked.vague()
                        && !decision.any(this::isAboutAnotherMatter))
                .flatMap(asked -> asked.isForPlace() ? answer(asked) : correction(asked))
                .map(Decision::of)
                .orElse(decision);
    }

    private boolean isAboutAnotherMatter(Command command) {
        return command.is(FollowUpCommand.Relocate.class, FollowUpCommand.SameProblem.class)
                || (command instanceof DialogCommand.Start
                        && (said.statesFault()
                                || turn.reports().problemIn(said.words()).isPresent()));
    }

    /** A known place answers the question for it. All of the message is read, because 我住903 and 是1003 belong together. */
    private Optional<Command> answer(OpenQuestion.OfDialog asked) {
        boolean answers = !decision.commands().isEmpty()
                && decision.all(command -> command.is(DialogCommand.Answer.class, DialogCommand.AddDetail.class));
        return !said.place().places().isEmpty()
                        && ((answers && said.hasAddress())
                                || (!decision.has(DialogCommand.Correct.class)
                                        && said.placeChange(
                                                        new KnownPlace(
                                                                turn.message().reader(), null, ""),
                                                        asked)
                                                .filter(PlaceChange::alone)
                                                .isPresent()))
                ? Optional.of(PlaceAnswer.of(situation, turn.message(), said.words()))
                : Optional.empty();
    }

    private Optional<Command> correction(OpenQuestion.OfDialog asked) {
        MessageReader reader = turn.message().reader();
        // The script may have asked for just this: 几楼？
        boolean answers = asked.isForText() || asked.isFilledBy(said.words());
        return answeredPlace()
                .map(place -> new KnownPlace(reader, reader.placeWithId(place.value()), place.text()))
                // 不是，我说的是4楼的 turns a neighbour's ticket down, and must not bring the offer again.
                .flatMap(known -> said.placeChange(known, asked)
                        .filter(change -> !asked.type().equals("join") || !known.isRefinedBy(change.place())))
                .filter(change ->
                        change.corrects() || (change.kind() != PlaceChange.Kind.ALSO && change.alone() && !answers))
                .map(change -> new DialogCommand.Correct(said.words().at(change.place())));
    }

    private Optional<Answer> answeredPlace() {
        DialogFrame top = situation.dialog().top();
        return top == null
                ? Optional.empty()
                : situation.scripts().of(top).stream()
                        .flatMap(Script::questions)
                        .filter(question -> question.kind() instanceof PlaceSlot)
                        .flatMap(question -> Stream.ofNullable(top.answers().get(question.slot())))
                        .findFirst();
    }
}
