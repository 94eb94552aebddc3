package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.ReportBuilder;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;

/** The part of {@link PlaceRule} for the report that is not registered yet. Its reply shows the place, so it needs no question. */
record DraftPlaceRule(Situation situation, Message message) {

    /** A script may go on asking after it has registered its report. */
    boolean isOpen() {
        return situation.isTakingReport()
                && situation.dialog().stack().stream()
                        .noneMatch(frame -> frame.answers().containsKey("ticket.number"));
    }

    Decision applyTo(Decision decision) {
        OpenQuestion.OfDialog asked = situation.dialogQuestion().orElseThrow();
        if (asked.vague() || decision.commands().stream().anyMatch(this::isAboutAnotherMatter)) {
            return decision;
        }
        return (asked.slot() instanceof PlaceSlot ? answer(asked, decision) : correction(asked))
                .<Decision>map(Decision.Execute::of)
                .orElse(decision);
    }

    private boolean isAboutAnotherMatter(Command command) {
        return command instanceof FollowUpCommand.Relocate
                || command instanceof FollowUpCommand.SameProblem
                || (command instanceof DialogCommand.Start
                        && (AnswerPatterns.describesProblem(message.text())
                                || new ReportBuilder(situation, message)
                                        .problemIn(message.words())
                                        .isPresent()));
    }

    /** A known place answers the question for it. All of the message is read, because 我住903 and 是1003 belong together. */
    private Optional<Command> answer(OpenQuestion.OfDialog asked, Decision decision) {
        Input.Words words = message.words();
        if (words.analysis().place().places().isEmpty()) {
            return Optional.empty();
        }
        KnownPlace nowhere = new KnownPlace(message.reader(), null, "");
        boolean onlyPlace = new PlaceChangeReader(nowhere, asked.opening(), asked.script())
                .read(message.text())
                .filter(PlaceChange::alone)
                .isPresent();
        List<Command> guessed = decision.commands();
        boolean answers = !guessed.isEmpty()
                && guessed.stream()
                        .allMatch(command ->
                                command instanceof DialogCommand.Answer || command instanceof DialogCommand.AddDetail);
        boolean corrects = guessed.stream().anyMatch(DialogCommand.Correct.class::isInstance);
        return (onlyPlace && !corrects)
                        || (answers
                                && message.reader()
                                        .understanding()
                                        .place(message.text(), message.reader().directory())
                                        .named())
                ? Optional.of(PlaceAnswer.of(situation, message, words))
                : Optional.empty();
    }

    private Optional<Command> correction(OpenQuestion.OfDialog asked) {
        return answeredPlace()
                .map(place ->
                        new KnownPlace(message.reader(), message.reader().placeWithId(place.value()), place.text()))
                .flatMap(known -> new PlaceChangeReader(known, asked.opening(), asked.script())
                        .read(message.text())
                        // 不是，我说的是4楼的 turns a neighbour's ticket down, and must not bring the offer again.
                        .filter(change -> !asked.type().equals("join") || !known.isRefinedBy(change.place())))
                .filter(change -> change.kind() == PlaceChange.Kind.CORRECTS
                        || (change.kind() != PlaceChange.Kind.ALSO && change.alone() && !isAnswer(asked)))
                .map(change -> new DialogCommand.Correct(at(change.place())));
    }

    /** The script may have asked for just this: 几楼？ */
    private boolean isAnswer(OpenQuestion.OfDialog asked) {
        return asked.type().equals("text") || asked.isFilledBy(message.words());
    }

    private Input.Words at(PlaceMatch place) {
        return message.words().withAnalysis(message.words().analysis().withPlace(place));
    }

    private Optional<Answer> answeredPlace() {
        DialogFrame top = situation.dialog().top();
        return top == null
                ? Optional.empty()
                : situation.scripts().of(top).stream()
                        .flatMap(Script::questions)
                        .filter(question -> question.kind() instanceof PlaceSlot)
                        .flatMap(question -> Optional.ofNullable(top.answers().get(question.slot())).stream())
                        .findFirst();
    }
}
