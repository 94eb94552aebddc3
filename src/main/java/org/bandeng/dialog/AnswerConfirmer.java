package org.bandeng.dialog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets the resident confirm or change the answers that a running script has collected. */
record AnswerConfirmer(ScriptRunner runner) {

    private static final String CHANGING = "#changing";

    Step.Flow confirm(Step.Confirm confirm) {
        Input given = runner.takeInput();
        if (given == null) {
            runner.setState(runner.state().without(CHANGING));
            runner.offerChoices("confirm", Map.of("true", "是", "false", "不对"));
            return runner.sayAndWait(runner.fill(confirm.text()));
        }
        if (given instanceof Input.Picture picture) {
            runner.addPicture(picture);
            return runner.sayAndWait(
                    runner.turn().phrase("picture-added", Map.of()) + "\n" + runner.fill(confirm.text()));
        }
        if (!(given instanceof Input.Words words)) {
            return confirmMissed();
        }
        return runner.hasAnswer(CHANGING) ? change(words) : handleConfirmation(words);
    }

    private Step.Flow handleConfirmation(Input.Words words) {
        String said = words.text();
        if (ScriptRunner.tapped(words, "confirm").equals("false")
                || YesNo.isNo(said)
                || AnswerPatterns.ordinal(said) == 2) {
            return askWhatToChange();
        }
        if (ScriptRunner.tapped(words, "confirm").equals("true")
                || YesNo.isYes(said)
                || AnswerPatterns.ordinal(said) == 1) {
            return runner.next();
        }
        return applyCorrection(words).orElseGet(this::confirmMissed);
    }

    private Step.Flow confirmMissed() {
        runner.setState(runner.state().withFailedAttempt());
        if (runner.state().tries() >= ScriptRunner.MAX_TRIES) {
            return Step.Flow.GIVE_UP;
        }
        return runner.sayAndWait(runner.withStaffOffer(runner.turn().phrase("confirm-again", Map.of())));
    }

    private Step.Flow askWhatToChange() {
        List<Candidate> known = runner.script()
                .questions()
                .filter(question -> runner.hasAnswer(question.slot()))
                .map(question -> new Candidate(question.slot(), question.label()))
                .toList();
        if (known.isEmpty()) {
            return startOver();
        }
        runner.setState(runner.state().with(CHANGING, Answer.NOTHING).withOffered(known));
        return runner.sayAndWait(runner.turn().phrase("change-which", Map.of())
                + AnswerPatterns.numberedMenu(
                        known.stream().map(Candidate::name).toList()));
    }

    private Step.Flow change(Input.Words words) {
        Optional<Candidate> one =
                CandidateMatcher.match(words.text(), runner.state().offered());
        if (one.isPresent()) {
            String slot = one.get().value();
            runner.setState(runner.state()
                    .without(CHANGING, slot, ScriptRunner.partialKey(slot))
                    .withOffered(List.of())
                    .at(runner.script().indexOf(slot)));
            return Step.Flow.CONTINUE;
        }
        if (YesNo.isYes(words.text()) || AnswerPatterns.isNothing(words.text())) {
            runner.setState(runner.state().without(CHANGING).withOffered(List.of()));
            return runner.next();
        }
        return applyCorrection(words).orElseGet(this::confirmMissed);
    }

    private Step.Flow startOver() {
        runner.turn().say(runner.turn().phrase("start-over", Map.of()));
        runner.setState(runner.state().restarted());
        return Step.Flow.CONTINUE;
    }

    /** Applies a correction. Returns empty if it changes nothing. */
    private Optional<Step.Flow> applyCorrection(Input.Words words) {
        Optional<DialogFrame> better =
                AnswerHandler.applyCorrection(runner.turn(), runner.script(), runner.state(), words);
        better.ifPresent(right -> {
            boolean asksAgain = right.at() < runner.state().at();
            runner.setState(right.without(CHANGING).withOffered(List.of()));
            runner.setInput(asksAgain && needsMore(right) ? words : null);
        });
        return better.map(right -> Step.Flow.CONTINUE);
    }

    private boolean needsMore(DialogFrame right) {
        return runner.script().steps().get(right.at()) instanceof Step.Ask ask
                && !right.answers().containsKey(ask.question().slot());
    }
}
