package org.bandeng.interpreter.reading;

import java.util.Optional;
import java.util.Set;
import org.bandeng.chinese.WaitingDays;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.JobWords;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;

/** Reads the answer to a question of the script {@code work}, which would take any words as they are. */
record WorkAnswers(Situation situation, Message message, OpenQuestion.OfDialog asked) {

    /** What a colleague says who has not finished. */
    private static final Set<String> UNFINISHED = Set.of(
            JobSteps.UNDO,
            JobSteps.ACCEPT,
            JobSteps.START,
            JobSteps.CARD,
            JobSteps.ESCALATE,
            "decline",
            JobSteps.HAND_OVER,
            "wait-resident",
            "wait-parts",
            "wait-office",
            "visit-time",
            JobSteps.LIST);

    /** Returns empty if the words can go to the script as they are. */
    Optional<Command> read() {
        if (asked.isFilledBy(message.words()) && !asked.isForText()) {
            return Optional.empty();
        }
        return switch (asked.type()) {
            case "ticket" ->
                Optional.of(new JobNames(situation, message).in(message.text(), situation.jobs()))
                        .filter(named -> named.size() == 1)
                        .map(named -> answer(named.get(0).number()));
            case "number" -> JobSteps.HOLDS.contains(known("command")) ? job().flatMap(this::days) : Optional.empty();
            default -> job().flatMap(this::insteadOfResult);
        };
    }

    private Optional<KnownTicket> job() {
        return situation.jobs().stream()
                .filter(job -> job.number().equals(known("ticket.number")))
                .findFirst();
    }

    /** Somebody who cannot say gets the usual wait. 不用等了，修好了 puts nothing on hold. */
    private Optional<Command> days(KnownTicket job) {
        if (new JobWords(Clause.of(situation, message), job)
                        .probability(Set.of(JobSteps.RESOLVE, JobSteps.UNDO, JobSteps.START)::contains)
                >= Thresholds.LIKELY) {
            return Optional.of(new GeneralCommand.Work(JobSteps.ASIDE, job.number(), message.text(), true));
        }
        return Optional.of(message.text())
                .filter(text -> !text.matches("[0-9]+天?"))
                .map(text -> answer(String.valueOf(
                        WaitingDays.in(text, message.reader().now().toLocalDate())
                                .orElse(WaitingDays.USUAL))));
    }

    /** 弄错了，还没修 is no result, and 得叫电梯公司 is no reason to close the job. */
    private Optional<Command> insteadOfResult(KnownTicket job) {
        Clause said = Clause.of(situation, message);
        JobWords words = new JobWords(said, job);
        if (!AnswerPatterns.isSentence(message.text()) || ToResident.asksForSecrecy(message.text())) {
            return Optional.empty();
        }
        if (known("command").equals(JobSteps.EXPLAIN)
                && words.probability(JobSteps.ESCALATE::equals) >= Thresholds.LIKELY) {
            return Optional.of(new GeneralCommand.Work(JobSteps.ESCALATE, job.number(), message.text(), true));
        }
        if (!known("command").equals(JobSteps.RESOLVE)) {
            return Optional.empty();
        }
        boolean done = words.probability(JobSteps.RESOLVE::equals) >= Thresholds.MAYBE_REPORT;
        if (!done && (words.probability(UNFINISHED::contains) >= Thresholds.LIKELY || said.has(Cue.NOT_YET))) {
            return Optional.of(new GeneralCommand.Work(JobSteps.ASIDE, job.number(), message.text(), true));
        }
        // The rule for jobs asks about a resolution that is not certain.
        JobText text = JobText.about(job.number(), job.place(), message.text());
        return words.hasAside()
                        || !text.asMessage().equals(text.text())
                        || text.paid().isPresent()
                        || words.probability("note"::equals) >= Thresholds.SURE
                ? Optional.of(new GeneralCommand.Work(JobSteps.RESOLVE, job.number(), message.text(), false))
                : Optional.empty();
    }

    private String known(String variable) {
        return Optional.ofNullable(situation.dialog().top())
                .map(frame -> frame.answers().get(variable))
                .map(Answer::value)
                .orElse("");
    }

    private static Command answer(String value) {
        return new DialogCommand.Answer(Input.Words.of(value));
    }
}
