package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.reading.JobNames;
import org.bandeng.nlu.JobNews;

/** Chooses what a repairer is asked, once it is known which job his words are about. No guess here changes a job without his tap or his yes. */
record JobOutcome(Turn turn, Situation situation, Clause said, Decision decision) {

    private static final Command TO_OFFICE = new GeneralCommand.PassOn("job-told-office");
    private static final Command LONG_WAIT = new GeneralCommand.PassOn("job-long-wait");

    Decision apply() {
        if (decision instanceof Decision.Confirm asked
                && asked.asks(Confirmation.Kind.WORK)
                && asked.question().tickets().size() > 1) {
            return amongSeveral(asked);
        }
        return job().map(this::outcomeOf).or(this::besideOtherJob).orElse(decision);
    }

    /** The rest of the message is about another job, and stays as it is. */
    private Optional<Decision> besideOtherJob() {
        if (!(decision instanceof Decision.Confirm asked)
                || !asked.asks(Confirmation.Kind.WORK)
                || !asks(JobSteps.RESOLVE)) {
            return Optional.empty();
        }
        Confirmation question = asked.question();
        return Optional.of(question)
                .filter(_ -> JobText.among(situation.jobs(), question.words()).needsChoice())
                .map(_ -> new Decision.Execute(asked.commands())
                        .withLast(new GeneralCommand.Work(
                                JobSteps.ASIDE, question.tickets().getFirst(), question.words(), true)));
    }

    /** Words that need a choice get it once the job is known. */
    private Decision amongSeveral(Decision.Confirm asked) {
        Confirmation question = asked.question();
        boolean needsChoice = JobSteps.single(question.detail()).equals(JobSteps.RESOLVE)
                && JobText.among(situation.jobs(), question.words()).needsChoice();
        return needsChoice
                ? new Decision.Confirm(
                        asked.commands(),
                        new Confirmation(
                                Confirmation.Kind.WORK, question.tickets(), question.words(), 0, JobSteps.ASIDE))
                : decision;
    }

    /** Returns the job that all of the decision is about. */
    private Optional<KnownTicket> job() {
        if (decision.only() != null && decision.all(turn::isSmallTalk)) {
            // 好了 sounds like thanks.
            return turn.subjects()
                    .job()
                    .filter(job -> job.isOpen()
                            && JobText.among(situation.jobs(), said.text()).news() == JobNews.DONE);
        }
        Set<String> numbers = Stream.concat(
                        decision.commands().stream().map(this::jobOf),
                        decision instanceof Decision.Confirm asked
                                ? asked.question().tickets().stream()
                                : Stream.empty())
                .collect(Collectors.toSet());
        return situation.jobs().stream()
                .filter(job -> numbers.equals(Set.of(job.number()))
                        && (decision instanceof Decision.Execute || decision.asks(Confirmation.Kind.WORK)))
                .findFirst();
    }

    /** 不对，钱还没收 and 那二十五要回来了 sound like taking the result back. */
    private String jobOf(Command command) {
        boolean aboutMoney = JobText.among(situation.jobs(), said.text()).isAboutMoney();
        return switch (command) {
            case GeneralCommand.Work work
            when !work.action().equals(JobSteps.LIST)
                    && (aboutMoney || !work.action().equals(JobSteps.UNDO)) -> work.ticket();
            case FollowUpCommand.Schedule visit -> visit.ticket().number();
            default -> "";
        };
    }

    private Decision outcomeOf(KnownTicket job) {
        JobText text = JobText.about(job.number(), job.place(), said.text());
        return keepsVisit(text) ? decision : otherJob(job, text).orElseGet(() -> about(job, text));
    }

    /** A result or a price that begins with another ticket or another building must not land on his own job. He gets his list, and the office the words. */
    private Optional<Decision> otherJob(KnownTicket job, JobText text) {
        if (!(text.mayBeDone() || text.hasAmount()) || said.contains(job.number())) {
            return Optional.empty();
        }
        return new JobNames(situation, turn.message())
                .otherJobFirst()
                .or(() ->
                        Optional.of("").filter(_ -> job.isApartFrom(said.first().place())))
                .map(number -> Decision.of(
                        new GeneralCommand.Work(JobSteps.LIST, number, "", true), GeneralCommand.PassOn.BESIDE_NOTE));
    }

    /** A visit stays a visit, unless its time is surely that of a water cut or a contractor. 件没到，明天去不了 still calls it off. */
    private boolean keepsVisit(JobText text) {
        boolean othersTime = text.isSurely(JobNews.OFFICE) || text.isSurely(JobNews.CONTRACTOR);
        return decision.each(FollowUpCommand.Schedule.class)
                .anyMatch(visit -> !othersTime || visit.step() != FollowUpCommand.Schedule.Step.PROPOSE);
    }

    private Decision about(KnownTicket job, JobText text) {
        if (text.news() == JobNews.PAID
                || text.news() == JobNews.UNPAID
                || (!job.isOpen() && (text.mayBePaid() || text.isAboutMoney()))) {
            return Decision.of(on(job, JobSteps.PAID));
        }
        if (text.news() == JobNews.OFFICE) {
            return Decision.of(on(job, JobSteps.FOR_OFFICE), TO_OFFICE);
        }
        return job.isOpen() ? aboutWork(job, text) : decision;
    }

    private Decision aboutWork(KnownTicket job, JobText text) {
        if (text.news() == JobNews.CALLED_OFF && !said.isQuestion()) {
            return ask(JobSteps.EXPLAIN, job, situation.texts().render("job-told-called-off", Map.of()));
        }
        if (asks(JobSteps.RESOLVE) || (decision.all(turn::isSmallTalk) && decision instanceof Decision.Execute)) {
            // If every clause is an aside, as in 这活没油水, a result must be the likeliest reading.
            boolean done = text.forResident().isEmpty() ? text.news() == JobNews.DONE : text.mayBeDone();
            return text.needsChoice() || !done ? choice(job) : ask(JobSteps.RESOLVE, job, text);
        }
        return said.isQuestion() && text.news() != JobNews.QUOTE ? toQuestion(job) : byNews(job, text);
    }

    /** 她还没回话吗 asks for the job's state. */
    private Decision toQuestion(KnownTicket job) {
        return asks("wait-resident") ? Decision.of(on(job, JobSteps.CARD)) : decision;
    }

    private Decision byNews(KnownTicket job, JobText text) {
        return switch (text.news()) {
            // 换要80，业主嫌贵不修了 ends the job with an explanation.
            case QUOTE, DONE_PAID -> text.hasAmount() && !asks(JobSteps.EXPLAIN) ? choice(job) : decision;
            case PARTS -> ask("wait-parts", job, text);
            case CONTRACTOR -> ask(JobSteps.WAIT_CONTRACTOR, job, text);
            case LONG -> ask("wait-parts", job, text).withFirst(LONG_WAIT);
            case NOT_OURS -> Decision.of(on(job, JobSteps.NOT_OURS));
            default -> otherWait(job, text);
        };
    }

    /** 得楼上有人才能修 is no wait for the reporter, who would be told that they cannot be reached. */
    private Decision otherWait(KnownTicket job, JobText text) {
        if (asks("wait-resident") && text.pointsAtNeighbour()) {
            return choice(job);
        }
        if (!asks("wait-parts")) {
            return decision;
        }
        // 货到了，装上了 names a part too.
        return text.mayBeUnfinished() ? ask("wait-parts", job, text) : choice(job);
    }

    private boolean asks(String step) {
        return decision instanceof Decision.Confirm asked
                && asked.question().detail().equals(step);
    }

    /** Whoever has worked on a job has it. An answer to the resident's question still goes to them, unless it may be a result. */
    private Decision choice(KnownTicket job) {
        boolean mayAnswer = JobGuess.awaitsAnswer(job)
                && JobText.among(List.of(job), said.text()).news() == JobNews.QUOTE;
        if (!mayAnswer && mayMeanAnother(job)) {
            return new Decision.Confirm(
                    List.of(),
                    new Confirmation(
                            Confirmation.Kind.WORK,
                            jobsInHand().stream().map(KnownTicket::number).toList(),
                            said.text(),
                            0,
                            JobSteps.ASIDE));
        }
        Decision noted = Decision.of(on(job, mayAnswer ? JobSteps.TELL_RESIDENT : JobSteps.ASIDE));
        return JobGuess.isOffered(job)
                ? noted.withFirst(new GeneralCommand.Work(JobSteps.ACCEPT, job.number(), "", true))
                : noted;
    }

    /** The model prefers the latest job, and one tap would then quote or close the wrong one. */
    private boolean mayMeanAnother(KnownTicket job) {
        List<KnownTicket> held = jobsInHand();
        return held.size() > 1
                && held.contains(job)
                && JobText.among(held, said.text()).hasAmount()
                && !held.stream().filter(KnownTicket::isInTalk).toList().equals(List.of(job))
                && new JobNames(situation, turn.message()).in(said.text(), held).isEmpty();
    }

    private List<KnownTicket> jobsInHand() {
        return situation.jobs().stream()
                .filter(job -> job.status() == KnownTicket.Status.ACCEPTED)
                .limit(JobGuess.MAX_CHOICES)
                .toList();
    }

    private Decision ask(String step, KnownTicket job, JobText text) {
        String told = text.forResident().isEmpty()
                ? situation.texts().render(JobSteps.standardWords(step), Map.of())
                : text.forResident();
        return ask(step, job, told);
    }

    private Decision ask(String step, KnownTicket job, String told) {
        return new Decision.Confirm(
                List.of(), new Confirmation(Confirmation.Kind.WORK, List.of(job.number()), said.text(), 0, step, told));
    }

    private Command on(KnownTicket job, String step) {
        return new GeneralCommand.Work(step, job.number(), said.text(), true);
    }
}
