package org.bandeng.interpreter.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Assent;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.JobWords;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.JobNames;

/** Decides what becomes of one guessed step of a job: which job it is for, and whether it is taken, asked about or only noted. */
record JobGuess(Turn turn, Situation situation, Clause said, GeneralCommand.Work work) {

    /** What a step needs that the sender is asked about anyway. */
    private static final double TO_ASK = 0.4;

    /** A job that still needs somebody must not end with an explanation, so that has to be this much likelier than passing it up. */
    private static final double TO_EXPLAIN = 3;

    static final int MAX_CHOICES = 6;

    /** All of these say that the sender cannot finish the job now. */
    private static final Set<String> CANNOT =
            Set.of(JobSteps.EXPLAIN, JobSteps.ESCALATE, "decline", JobSteps.HAND_OVER, "wait-office");

    /** All of these say that the sender will see to the job. */
    private static final Set<String> GOING =
            Set.of(JobSteps.ACCEPT, JobSteps.ACCEPT + JobSteps.ALL, JobSteps.START, "visit-time");

    Decision decide() {
        String step = work.action();
        if (step.equals(JobSteps.LIST)) {
            return list();
        }
        if (situation.jobs().stream().noneMatch(job -> job.number().equals(work.ticket()))
                && !work.ticket().isEmpty()) {
            return Decision.of(new GeneralCommand.Work(JobSteps.LIST, work.ticket(), "", true));
        }
        if (JobSteps.isForAll(step) || namesSeveral(step)) {
            return forAll(JobSteps.single(step));
        }
        if (GOING.contains(step) && probability(GOING::contains) >= Thresholds.TO_ACT) {
            return take(step);
        }
        if (step.equals(JobSteps.UNDO) && probability(step::equals) >= Thresholds.TO_ACT) {
            return undo();
        }
        return Stream.concat(
                        Stream.of(step),
                        Stream.of(JobSteps.RESOLVE, "wait-parts", "wait-resident")
                                .filter(any ->
                                        step.equals("note") && said.text().equals(work.words())))
                .filter(this::isWorthAsking)
                .findFirst()
                .map(asked -> take(staysOpen(asked) ? JobSteps.ESCALATE : asked))
                .orElseGet(this::noted);
    }

    /** The resident hears of an undoing at once, and the model takes any afterthought for one: 忘了说，这个不收费. */
    private boolean plainlyTakesBack() {
        return said.parts().size() == 1
                || said.has(Cue.PERSISTS)
                || JobText.among(situation.jobs(), said.text()).mayBeUnfinished();
    }

    /** The model prefers one job, also for 水龙头和暖气都弄好了. */
    private boolean namesSeveral(String step) {
        Clause words = said.read(work.words());
        return List.of(JobSteps.ACCEPT, JobSteps.RESOLVE).contains(step)
                && words.has(Cue.EACH)
                && !words.has(Cue.NOT_YET)
                && names().each(
                                        work.words(),
                                        situation.jobs().stream()
                                                .filter(KnownTicket::isOpen)
                                                .toList())
                                .size()
                        > 1;
    }

    private Decision list() {
        if (!work.ticket().isEmpty() || probability(JobSteps.LIST::equals) >= Thresholds.TO_ACT) {
            return Decision.of(work);
        }
        return turn.subjects().job().isPresent() ? noted() : Decision.of(new GeneralCommand.Unclear(said.words()));
    }

    private boolean isWorthAsking(String step) {
        return (JobSteps.isPublic(step) || JobSteps.passesOn(step))
                && (probability(each -> JobSteps.single(each).equals(step)) >= needed(step)
                        || (CANNOT.contains(step) && probability(CANNOT::contains) >= Thresholds.TO_ACT));
    }

    /** After the resident has written, the words are more likely the answer to them. */
    private double needed(String step) {
        boolean answers = turn.subjects().job().filter(JobGuess::awaitsAnswer).isPresent();
        return answers || step.equals(JobSteps.EXPLAIN) ? Thresholds.TO_ACT : TO_ASK;
    }

    private boolean staysOpen(String step) {
        return step.equals(JobSteps.EXPLAIN)
                && probability(step::equals) < TO_EXPLAIN * probability(JobSteps.ESCALATE::equals);
    }

    private Decision take(String step) {
        if (situation.jobs().stream()
                        .allMatch(job -> job.isApartFrom(said.read(work.words()).place()))
                && names().in(work.words(), situation.jobs()).isEmpty()) {
            // The words are about another building, so the list shows which jobs there are.
            return Decision.of(new GeneralCommand.Work(JobSteps.LIST, "", "", true));
        }
        List<KnownTicket> jobs =
                meant(work.words(), job -> step.equals(JobSteps.ACCEPT) ? isOffered(job) : job.isOpen());
        if (jobs.isEmpty()) {
            return noted();
        }
        return jobs.size() == 1 && GOING.contains(step) ? Decision.of(on(jobs.get(0), step)) : ask(step, jobs);
    }

    private Decision forAll(String step) {
        List<KnownTicket> fitting = situation.jobs().stream()
                .filter(job -> step.equals(JobSteps.ACCEPT) ? isOffered(job) : job.isOpen())
                .toList();
        List<KnownTicket> named = names().each(work.words(), fitting);
        List<KnownTicket> jobs = named.size() > 1 ? named : fitting;
        if (jobs.isEmpty() || probability(each -> JobSteps.single(each).equals(step)) < Thresholds.TO_ACT) {
            return noted();
        }
        // A job may also be named as the exception: 除了电梯那个，别的我都接了. After 暖气还没去, a yes must not count for all.
        return step.equals(JobSteps.ACCEPT) && named.isEmpty()
                ? new Decision.Execute(jobs.stream().map(job -> on(job, step)).toList())
                : ask(jobs.size() > 1 && !said.has(Cue.NOT_YET) ? JobSteps.forAll(step) : step, jobs);
    }

    /** An offer may arrive between a closing and the words that take it back. A bare no needs the job itself as its subject. */
    private Optional<KnownTicket> justClosed() {
        return situation.jobs().stream()
                .filter(job -> job.isFinished()
                        && job.number().equals(work.ticket())
                        && job.isInTalk()
                        && !new Assent(said).isBareAnswer())
                .findFirst();
    }

    private Decision undo() {
        List<KnownTicket> named = names().in(work.words(), situation.jobs());
        Optional<KnownTicket> closed = Stream.concat(
                        named.stream(),
                        turn.subjects().job().filter(KnownTicket::isFinished).or(this::justClosed).stream())
                .filter(KnownTicket::isFinished)
                .findFirst();
        return closed.map(job ->
                        plainlyTakesBack() ? Decision.of(on(job, JobSteps.UNDO)) : ask(JobSteps.UNDO, List.of(job)))
                .orElseGet(this::noted);
    }

    /** Asks whether the step is meant, or for which of several jobs. */
    Decision ask(String step, List<KnownTicket> jobs) {
        String single = JobSteps.single(step);
        String own = jobs.size() == 1 && JobSteps.isPublic(single) ? forResident(single, jobs.get(0)) : "";
        boolean standard = own.isEmpty() && JobSteps.isPublic(single) && !single.equals(JobSteps.EXPLAIN);
        return new Decision.Confirm(
                List.of(),
                new Confirmation(
                        Confirmation.Kind.WORK,
                        jobs.stream()
                                .map(KnownTicket::number)
                                .limit(MAX_CHOICES)
                                .toList(),
                        work.words(),
                        0,
                        step,
                        standard ? situation.texts().render(JobSteps.standardWords(single), Map.of()) : own));
    }

    private String forResident(String step, KnownTicket job) {
        // 敲了半天门没人 would sound like a reproach.
        if (step.equals("wait-resident")) {
            return "";
        }
        return step.equals(JobSteps.EXPLAIN)
                ? new JobWords(said.read(work.words()), job).forResident(step)
                : JobText.about(job.number(), job.place(), work.words()).forResident();
    }

    /** The fallback. Words that surely tell of work on an offered job also accept it. */
    Decision noted() {
        // A piece that names no job goes on about the one that the rest of the message names.
        boolean named = !names().in(work.words(), situation.jobs()).isEmpty();
        List<KnownTicket> jobs = meant(named ? work.words() : said.text(), any -> true);
        if (jobs.isEmpty()) {
            return Decision.of(new GeneralCommand.Unclear(said.words()));
        }
        KnownTicket job = jobs.get(0);
        boolean sure = JobSteps.isNote(work.action())
                && probability(work.action()::equals)
                        >= (work.action().equals(JobSteps.CARD) && said.isQuestion()
                                ? Thresholds.MAYBE_REPORT
                                : Thresholds.TO_ACT);
        Decision note = Decision.of(on(
                job,
                sure
                        ? work.action()
                        : JobSteps.isNote(work.action()) && !work.action().equals(JobSteps.TELL_RESIDENT)
                                ? JobSteps.ASIDE
                                : JobSteps.TELL_RESIDENT));
        return jobs.size() == 1
                        && isOffered(job)
                        && probability(step -> GOING.contains(step) || JobSteps.isWork(step)) >= Thresholds.TO_ACT
                ? note.withFirst(new GeneralCommand.Work(JobSteps.ACCEPT, job.number(), "", true))
                : note;
    }

    /** Returns the job that the words name, or else the one that the model is sure of. Otherwise it returns all that fit, the likeliest first. */
    private List<KnownTicket> meant(String words, Predicate<KnownTicket> fits) {
        List<KnownTicket> named = names().in(words, situation.jobs());
        List<KnownTicket> likely = (named.isEmpty() ? meantWithoutName() : named)
                .stream()
                        .sorted(Comparator.comparingDouble(job -> -probability(job)))
                        .toList();
        double all = likely.stream().mapToDouble(this::probability).sum();
        boolean sure = all > 0 && probability(likely.get(0)) >= Thresholds.TO_ACT * all;
        return likely.stream().limit(sure ? 1 : likely.size()).filter(fits).toList();
    }

    /** Beside an open job, a closed one takes words that do not name it only while the talk is still about it. */
    private List<KnownTicket> meantWithoutName() {
        List<KnownTicket> jobs = situation.jobs();
        return jobs.stream()
                .filter(job -> job.isOpen()
                        || names().isLastWorkedOn(job)
                        || jobs.stream().noneMatch(KnownTicket::isOpen))
                .toList();
    }

    private double probability(KnownTicket job) {
        return turn.readings()
                .labelled(label -> label.verb() == Verb.WORK
                        && label.target().equals(job.number())
                        && (label.words().equals(work.words()) || said.text().equals(work.words())))
                .total();
    }

    private double probability(Predicate<String> step) {
        return turn.readings()
                .labelled(label -> label.verb() == Verb.WORK && step.test(label.kind()))
                .total();
    }

    static boolean isOffered(KnownTicket job) {
        return job.status() == KnownTicket.Status.DISPATCHED;
    }

    /** Returns whether the last word on an accepted job went to the assignee, as a resident's question does. */
    static boolean awaitsAnswer(KnownTicket job) {
        return !isOffered(job) && job.lastWord() == KnownTicket.LastWord.OURS;
    }

    private Command on(KnownTicket job, String step) {
        return new GeneralCommand.Work(step, job.number(), work.words(), true);
    }

    private JobNames names() {
        return new JobNames(situation, turn.message());
    }
}
