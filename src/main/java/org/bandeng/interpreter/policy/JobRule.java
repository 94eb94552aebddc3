package org.bandeng.interpreter.policy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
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
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.ExactConfirmation;
import org.bandeng.interpreter.reading.JobNames;

/** Leaves a colleague's words with their job, unless they are plainly about something else. What is no sure step is noted, and the reply shows the job's card. */
record JobRule(Turn turn, Situation situation, Clause said, Decision decision) {

    /** 下水那个 and 好的知道了 say nothing else. */
    private static final int FEW_LETTERS = 8;

    private static final int BARE_NAME = 5;

    Turn apply() {
        if (!situation.sender().staff() || decision.has(EmergencyCommand.class)) {
            return turn;
        }
        Optional<Decision> answer =
                situation.confirmation(Confirmation.Kind.WORK).flatMap(this::answerTo);
        if (answer.isPresent() || turn.isExact()) {
            Turn exact = withWarnings(answer.or(this::acknowledged)
                    .or(this::doubtfulResult)
                    .or(this::besideChoice)
                    .orElse(decision));
            return exact.attempting(attempts().chooseAgain(exact.decision()));
        }
        Turn stepped = withWarnings(toResident()
                .or(this::acknowledged)
                .orElseGet(() -> new JobOutcome(turn, situation, said, steps()).apply()));
        Turn next = stepped.attempting(
                said.isYes()
                        ? attempts().chooseAgain(stepped.decision())
                        : attempts().earlierJob());
        // The office's knowledge answers a colleague too, unless they ask about the job.
        return (decision.has(GeneralCommand.Ask.class) || said.isQuestion())
                        && !next.decision().equals(decision)
                        && !isLikely(JobSteps.CARD)
                        && turn.readings().probabilityOf(Verb.WORK) < Thresholds.TO_ACT
                ? next.attempting(List.of(Decision.of(new GeneralCommand.AnswerIfKnown(said.text()))))
                : next;
    }

    private Turn withWarnings(Decision read) {
        return turn.withDecision(new JobWarnings(turn, situation, said, read).apply());
    }

    /** Reads 是的，修好了 as a yes, and 灯那个 as the choice of a job. */
    private Optional<Decision> answerTo(Confirmation asked) {
        boolean plain = turn.isExact() && !decision.has(GeneralCommand.Deny.class, GeneralCommand.AskAgain.class);
        String step = JobSteps.single(asked.detail());
        if (plain || List.of(JobSteps.PAID, JobSteps.QUOTE).contains(step)) {
            return Optional.empty();
        }
        List<KnownTicket> named = names().in(said.text(), situation.jobs());
        if (named.size() == 1
                && named.get(0).isOpen()
                && !asked.tickets().equals(List.of(named.get(0).number()))
                && onlyChooses()) {
            KnownTicket job = named.get(0);
            return Optional.of(
                    asked.tickets().contains(job.number()) && !JobSteps.isForAll(asked.detail()) && isBareName()
                            ? confirmed(asked.withTickets(List.of(job.number())))
                            : guess(step, job, asked.words()).ask(step, named));
        }
        Confirmation whole = said.length() > FEW_LETTERS
                ? asked.withWords(said.read(asked.words()).and(said).text())
                : asked;
        return Optional.of(whole)
                .filter(any -> (asked.tickets().size() == 1 || JobSteps.isForAll(asked.detail()))
                        && !decision.has(GeneralCommand.Deny.class)
                        && repeatsYes(step, asked))
                .filter(this::addsNoAmount)
                .map(this::confirmed);
    }

    /** 对，收了40 says more than yes, and gets the choice. */
    private boolean addsNoAmount(Confirmation asked) {
        return !JobSteps.single(asked.detail()).equals(JobSteps.RESOLVE)
                || !JobText.among(situation.jobs(), said.text()).hasAmount();
    }

    /** 除了301 and 301明天去 name a job too, so anything but its name is asked about again. */
    private boolean isBareName() {
        return said.length() <= BARE_NAME
                && !said.isQuestion()
                && !said.has(Cue.NOT_YET)
                && isLikely(JobSteps.CARD)
                && !decision.has(GeneralCommand.Deny.class, FollowUpCommand.Schedule.class);
    }

    private boolean onlyChooses() {
        if (turn.isExact()) {
            return true;
        }
        return !said.isQuestion()
                && !decision.has(FollowUpCommand.Schedule.class)
                && (said.length() <= FEW_LETTERS ? !isLikely("note") : isLikely(JobSteps.UNDO))
                && decision.each(GeneralCommand.Work.class)
                        .map(GeneralCommand.Work::action)
                        .noneMatch(other -> (JobSteps.isPublic(other) || JobSteps.passesOn(other)) && isLikely(other));
    }

    private boolean repeatsYes(String step, Confirmation asked) {

        if (step.equals(JobSteps.RESOLVE) && said.isListed("job-done")) {
            return true;
        }
        List<JobWords> words = situation.jobs().stream()
                .filter(job -> asked.tickets().contains(job.number()))
                .map(job -> new JobWords(said, job))
                .toList();
        boolean same = words.stream().anyMatch(each -> each.probability(step::equals) >= Thresholds.SURE);
        boolean other = words.stream()
                        .anyMatch(each -> each.probability(kind ->
                                        !kind.equals(step) && (JobSteps.isPublic(kind) || JobSteps.passesOn(kind)))
                                >= Thresholds.TO_ACT)
                || names().in(said.text(), situation.jobs()).stream()
                        .anyMatch(job -> !asked.tickets().contains(job.number()));
        // A second result may be only the next piece of the message, sent before the question was read.
        return (same && (said.text().equals(asked.words()) || (JobSteps.passesOn(step) && said.length() <= BARE_NAME)))
                || (new Assent(said).agrees()
                        && !other
                        && (same || (said.parts().size() > 1 && said.length() <= FEW_LETTERS)));
    }

    private Decision confirmed(Confirmation asked) {
        return new Decision.Execute(new ExactConfirmation(situation, turn.message()).waiting(asked));
    }

    private Optional<Decision> doubtfulResult() {
        return decision.each(GeneralCommand.Work.class)
                .filter(work -> work.action().equals(JobSteps.RESOLVE) && !work.certain())
                .flatMap(work ->
                        situation.jobs().stream().filter(job -> job.number().equals(work.ticket())))
                .findFirst()
                .map(job -> guess(JobSteps.RESOLVE, job, said.text()).ask(JobSteps.RESOLVE, List.of(job)))
                .map(asked -> new JobOutcome(turn, situation, said, asked).apply());
    }

    /** The question which job is meant keeps only the choice, so staff get words that say more or something else. */
    private Optional<Decision> besideChoice() {
        boolean onlyNames = said.length() <= FEW_LETTERS
                && names().in(said.text(), situation.jobs()).size() == 1;
        return situation
                .dialogQuestion()
                .filter(asked -> situation.isAskedBy("work") && asked.type().equals("ticket"))
                .filter(asked -> decision.has(DialogCommand.Answer.class) && JobWords.isSentence(said))
                .filter(asked ->
                        !onlyNames && !said.isYes() && (said.length() > FEW_LETTERS || !asked.isFilledBy(said.words())))
                .map(asked -> decision.withFirst(GeneralCommand.PassOn.BESIDE_NOTE));
    }

    private Optional<Decision> toResident() {
        if (ToResident.wordsOf(said.text()).isEmpty()
                || situation.jobs().stream().noneMatch(KnownTicket::isOpen)
                || decision.has(FollowUpCommand.Schedule.class)) {
            return Optional.empty();
        }
        List<KnownTicket> named = names().in(said.text(), situation.jobs());
        String job = ToResident.numberOf(said.text())
                .or(names()::otherJob)
                .or(() -> (named.size() == 1 ? named.stream() : turn.subjects().job().filter(this::standsOut).stream())
                        .map(KnownTicket::number)
                        .findFirst())
                .orElse("");
        return Optional.of(Decision.of(new GeneralCommand.Work(JobSteps.TELL_RESIDENT, job, said.text(), true)));
    }

    /** Without a job that is clearly the latest, the script asks which resident is meant. */
    private boolean standsOut(KnownTicket job) {
        return job.isInTalk() && situation.jobs().stream().filter(job::cameWith).count() == 1;
    }

    /** A bare yes answers the offers that have just arrived. */
    private Optional<Decision> acknowledged() {
        boolean nods = turn.isExact()
                ? turn.starts(decision.only(), script -> script.name().equals("thanks"))
                        && !turn.message().isGesture()
                : said.isYes()
                        || (said.length() <= FEW_LETTERS
                                && names().in(said.text(), situation.jobs()).isEmpty()
                                && turn.readings()
                                                .shareOf(label -> List.of(
                                                                JobSteps.ACCEPT,
                                                                JobSteps.ACCEPT + JobSteps.ALL,
                                                                "thanks")
                                                        .contains(label.kind()))
                                        >= Thresholds.SURE);
        if (!nods
                || (said.has(Cue.THANKS) && !said.isYes())
                || turn.subjects().job().isEmpty()
                || decision.has(FollowUpCommand.Schedule.class)) {
            return Optional.empty();
        }
        List<KnownTicket> fresh = situation.jobs().stream()
                .filter(job -> job.lastWord() == KnownTicket.LastWord.OURS)
                .toList();

        List<Command> offers = (fresh.isEmpty()
                        ? turn.subjects().job().filter(job -> job.lastWord() == KnownTicket.LastWord.THEIRS).stream()
                        : fresh.stream())
                .filter(JobGuess::isOffered)
                .<Command>map(job -> new GeneralCommand.Work(JobSteps.ACCEPT, job.number(), "", true))
                .toList();
        return offers.isEmpty() ? Optional.empty() : Optional.of(new Decision.Execute(offers));
    }

    private Decision steps() {
        List<Command> read = decision.meant().commands();
        if (!decision.has(GeneralCommand.Work.class)) {
            return read.isEmpty() || decision instanceof Decision.Confirm
                    ? decision
                    : new JobSubject(turn, situation, said, decision).apply(read);
        }
        List<Decision> parts = read.stream()
                .map(command -> command instanceof GeneralCommand.Work work ? stepOf(work) : Decision.of(command))
                .toList();
        List<Decision.Confirm> questions = parts.stream()
                .filter(Decision.Confirm.class::isInstance)
                .map(Decision.Confirm.class::cast)
                .toList();
        List<Command> commands = parts.stream()
                .flatMap(part -> part.commands().stream())
                .collect(Collectors.toMap(
                        command -> command instanceof GeneralCommand.Work work
                                ? List.of(work.action(), work.ticket())
                                : command,
                        Function.identity(),
                        (first, same) -> first,
                        LinkedHashMap::new))
                .values()
                .stream()
                .toList();
        return questions.isEmpty() ? decision.withCommands(joined(commands)) : together(questions, commands);
    }

    /** One note holds the whole message, so that one tap passes all of it on. A guess alone never splits it over jobs. */
    private List<Command> joined(List<Command> commands) {
        List<GeneralCommand.Work> notes = new Decision.Execute(commands)
                .each(GeneralCommand.Work.class)
                .filter(work -> JobSteps.isNote(work.action()))
                .toList();
        if (notes.isEmpty()
                || notes.stream()
                                .filter(note -> !names().in(note.words(), situation.jobs())
                                        .isEmpty())
                                .map(GeneralCommand.Work::ticket)
                                .distinct()
                                .count()
                        > 1) {
            return commands;
        }
        String step = Stream.of(JobSteps.CARD, JobSteps.ASIDE)
                .filter(kind -> notes.stream().anyMatch(note -> note.action().equals(kind)))
                .findFirst()
                .orElse(JobSteps.TELL_RESIDENT);
        return Stream.concat(
                        commands.stream().filter(command -> !notes.contains(command)),
                        Stream.of(new GeneralCommand.Work(step, notes.get(0).ticket(), said.text(), true)))
                .toList();
    }

    /** An unsure guess at a job does not take words from a later subject, unless they name the job. */
    private Decision stepOf(GeneralCommand.Work work) {
        boolean leavesSubject = turn.subjects().job().isEmpty()
                && turn.subject() != null
                && names().in(said.text(), situation.jobs()).isEmpty()
                && turn.readings().probabilityOf(Verb.WORK) < Thresholds.TO_ACT;
        return leavesSubject
                ? Decision.of(new GeneralCommand.Unclear(said.words()))
                : new JobGuess(turn, situation, said, work).decide();
    }

    /** Only one question can be asked. It takes the whole message, so that its job has all the words. */
    private Decision together(List<Decision.Confirm> questions, List<Command> commands) {
        Confirmation first = questions.get(0).question();
        List<String> jobs = questions.stream()
                .map(Decision.Confirm::question)
                .filter(each -> each.detail().equals(first.detail()))
                .flatMap(each -> each.tickets().stream())
                .distinct()
                .toList();
        Stream<Command> unasked = questions.stream()
                .map(Decision.Confirm::question)
                .filter(each -> !jobs.containsAll(each.tickets()))
                .map(each ->
                        new GeneralCommand.Work(JobSteps.ASIDE, each.tickets().get(0), each.words(), true));
        List<Command> others = Stream.concat(commands.stream(), unasked)
                .filter(command -> !(command instanceof GeneralCommand.Work work && jobs.contains(work.ticket())))
                .toList();
        boolean several = jobs.size() > first.tickets().size()
                && first.detail().equals(JobSteps.RESOLVE)
                && questions.stream().allMatch(each -> each.question().tickets().size() == 1);
        String words = others.isEmpty() ? said.text() : first.words();
        return new Decision.Confirm(
                others,
                several
                        ? new Confirmation(
                                Confirmation.Kind.WORK,
                                jobs,
                                words,
                                0,
                                JobSteps.RESOLVE + JobSteps.ALL,
                                situation.texts().render(JobSteps.standardWords(JobSteps.RESOLVE), Map.of()))
                        : first.withWords(words));
    }

    private boolean isLikely(String step) {
        return turn.readings()
                        .shareOf(label ->
                                label.verb() == Verb.WORK && label.kind().equals(step))
                >= Thresholds.MAYBE_REPORT;
    }

    private JobGuess guess(String step, KnownTicket job, String words) {
        return new JobGuess(turn, situation, said, new GeneralCommand.Work(step, job.number(), words, true));
    }

    private JobAttempts attempts() {
        return new JobAttempts(turn, situation, said);
    }

    private JobNames names() {
        return new JobNames(situation, turn.message());
    }
}
