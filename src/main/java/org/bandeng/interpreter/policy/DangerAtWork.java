package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.DangerInJob;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.reading.EmergencyBuilder;

/** Raises the alarm for a danger in a colleague's exact command about a job, or in their answer to a question about one. */
record DangerAtWork(Turn turn, Situation situation, Clause said, Decision decision) {

    /** A command still runs. An answer does not, because 着火了 is neither a job's result nor the choice of a job. */
    Decision apply() {
        Message message = turn.message();
        Optional<GeneralCommand.Work> work = decision.each(GeneralCommand.Work.class)
                .filter(command -> !command.words().isEmpty())
                .findFirst();
        boolean answers = situation.isAskedBy("work") && decision.has(DialogCommand.Answer.class);
        if ((work.isEmpty() && !answers)
                || !message.tap().isEmpty()
                || message.alarm().isEmpty()
                || work.filter(this::isPrice).isPresent()
                || situation.scripts().forEvent("emergency").isEmpty()) {
            return decision;
        }
        if (jobs(work)
                .map(job -> new DangerInJob(said, job))
                .anyMatch(it -> it.isKnownEmergency() || it.isRepaired())) {
            // The danger may be a new one after all, so a person reads the words.
            return decision.withLast(GeneralCommand.PassOn.BESIDE_NOTE);
        }
        EmergencyBuilder builder = new EmergencyBuilder(situation, message);
        Situation.Emergency open = situation.emergency();
        Command alarm = open != null && !builder.isSecondEmergency(open)
                ? builder.update(open, "", false)
                : builder.alarm(
                        message.alarm(), work.map(GeneralCommand.Work::words).orElse(message.text()));
        return work.isPresent() ? decision.withLast(alarm) : Decision.of(alarm);
    }

    /** A bare 120 is a price if the bot has asked for one, or if it answers the resident. */
    private boolean isPrice(GeneralCommand.Work work) {
        return JobText.among(situation.jobs(), work.words()).isBareAmount()
                && (List.of(JobSteps.QUOTE, JobSteps.PAID).contains(work.action())
                        || jobs(Optional.of(work)).anyMatch(job -> JobGuess.awaitsAnswer(job) && !job.urgent()));
    }

    /** Without a number, the words may be about any open job. */
    private Stream<KnownTicket> jobs(Optional<GeneralCommand.Work> work) {
        String number = work.map(GeneralCommand.Work::ticket)
                .or(() -> Optional.ofNullable(situation.dialog().top())
                        .map(frame -> frame.answers().get("ticket.number"))
                        .map(Answer::text))
                .orElse("");
        return situation.jobs().stream()
                .filter(job -> number.isEmpty() ? job.isOpen() : job.number().equals(number));
    }
}
