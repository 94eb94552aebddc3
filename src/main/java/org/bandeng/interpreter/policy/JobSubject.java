package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.JobWords;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.reading.JobNames;

/** Words in which the model has found no step still stay with a job that is the subject, or that they name. */
record JobSubject(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply(List<Command> read) {
        List<KnownTicket> named = names().in(said.text(), situation.jobs());
        boolean free = turn.subjects().all().stream()
                .allMatch(subject -> List.of(Subject.Kind.JOB, Subject.Kind.TICKET, Subject.Kind.SURVEY)
                        .contains(subject.kind()));
        Optional<KnownTicket> job = named.stream()
                .filter(any -> free && !turn.isAsked())
                .findFirst()
                .or(turn.subjects()::job);
        if (job.isPresent() && read.stream().allMatch(command -> staysWith(job.get(), command, !named.isEmpty()))) {
            return names().otherJob()
                    .map(number -> Decision.of(new GeneralCommand.Work(JobSteps.LIST, number, "", true)))
                    .orElseGet(() -> Decision.of(new GeneralCommand.Work(
                            said.isQuestion() ? JobSteps.CARD : JobSteps.TELL_RESIDENT,
                            job.get().number(),
                            said.text(),
                            true)));
        }
        // Colleagues answer each other in the conversation, so a question opens no enquiry.
        return decision.only() instanceof GeneralCommand.Ask && free && (turn.subject() == null || job.isPresent())
                ? Decision.of(new GeneralCommand.PassOn("job-passed-to-office"))
                : decision;
    }

    private boolean staysWith(KnownTicket job, Command command, boolean named) {
        if (turn.startsReport(command)) {
            return isNoNewReport(job, named);
        }
        // After the resident's 要几天, 两三天吧 is no leave.
        if (command instanceof GeneralCommand.Feature feature && feature.name().equals("away")) {
            return JobGuess.awaitsAnswer(job) && JobWords.isBareDuration(said);
        }
        if (command instanceof FollowUpCommand about) {
            return !about.ticket().isAssigned()
                    && !turn.namesThingOf(said, about.ticket())
                    && turn.message().namedTicket(situation).isEmpty()
                    && about.is(FollowUpCommand.Comment.class, FollowUpCommand.AskAbout.class);
        }
        return command.is(GeneralCommand.Unclear.class, GeneralCommand.Complain.class, GeneralCommand.SetContact.class)
                || (command instanceof GeneralCommand.ListTickets
                        && situation.reported().isEmpty())
                || (command instanceof GeneralCommand.Ask && !QuestionReader.asksAboutOffice(said));
    }

    private boolean isNoNewReport(KnownTicket job, boolean named) {
        return !job.isApartFrom(said.place())
                && !said.announcesMatter()
                && turn.readings().ofReport()
                        < (named
                                ? Thresholds.IN_STORY
                                : said.hasAddress() ? Thresholds.MAYBE_REPORT : Thresholds.TO_ACT);
    }

    private JobNames names() {
        return new JobNames(situation, turn.message());
    }
}
