package org.bandeng.interpreter;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.notification.ChatQuestion;

/** What is going on with a person, the subject that comes first on top. */
public record SubjectStack(List<Subject> all) {

    /** Works the subjects out. Of a job, a ticket and a feature's message, the later one comes first. */
    public static SubjectStack of(Situation situation, Message message) {
        Optional<Situation.Latest> latest = Optional.ofNullable(situation.latest())
                .filter(last -> last.age().compareTo(last.ours() ? Subject.OURS : Subject.GAP) <= 0);
        Optional<Subject.OfTicket> ticket = ticket(situation, latest);
        Optional<Subject> feature = latest.filter(last ->
                        ticket.filter(about -> comesFirst(about, last, message)).isEmpty())
                .flatMap(last ->
                        Optional.ofNullable(last.question()).map(asked -> new Subject.OfFeature(asked, last.ours())));
        Optional<Subject> job = job(situation).filter(about -> !situation.isAskedBy("work"));
        Duration since = job.map(about -> ((Subject.OfJob) about).job().told()).orElse(Duration.ZERO);
        boolean jobFirst = ticket.filter(about -> about.ticket().told().compareTo(since) < 0)
                        .isEmpty()
                && feature.flatMap(any -> latest)
                        .filter(last -> last.age().compareTo(since) < 0)
                        .isEmpty();
        return new SubjectStack(Stream.of(
                        when(situation.isInDanger() || situation.isAskedBy("emergency"), Subject.Kind.ALARM),
                        when(situation.isAskedBy("work"), Subject.Kind.JOB),
                        when(situation.sender().withStaff(), Subject.Kind.CLERK),
                        report(situation),
                        job.filter(any -> jobFirst),
                        feature,
                        ticket,
                        job.filter(any -> !jobFirst))
                .<Subject>flatMap(Optional::stream)
                .toList());
    }

    public boolean has(Subject.Kind kind) {
        return all.stream().anyMatch(subject -> subject.kind() == kind);
    }

    /** Returns whether an alarm, or a question about a job, is on top. It takes the words before any ordinary matter can. */
    public boolean isTaken() {
        return has(Subject.Kind.ALARM) || all.contains(new Subject.OfKind(Subject.Kind.JOB));
    }

    /** Returns the colleague's job, if it is on top. */
    public Optional<KnownTicket> job() {
        return all.stream()
                .limit(1)
                .filter(Subject.OfJob.class::isInstance)
                .map(top -> ((Subject.OfJob) top).job())
                .findFirst();
    }

    private static Optional<Subject> job(Situation situation) {
        return situation.jobs().stream()
                .filter(job -> job.isOpen() ? job.isToldWithin(Subject.OURS) : job.isInTalk())
                .findFirst()
                .map(Subject.OfJob::new);
    }

    /** Returns the ordinary matter that the words go on with. A clerk reads along, so the matter below them still counts. */
    public Optional<Subject> matter() {
        return all.stream()
                .filter(subject ->
                        !isTaken() && subject.kind() != Subject.Kind.CLERK && subject.kind() != Subject.Kind.JOB)
                .findFirst();
    }

    private static Optional<Subject> when(boolean goesOn, Subject.Kind kind) {
        return goesOn ? Optional.of(new Subject.OfKind(kind)) : Optional.empty();
    }

    /** After a longer silence, the last word was our reminder. */
    private static Optional<Subject> report(Situation situation) {
        return situation
                .dialogQuestion()
                .filter(any -> situation.isTakingReport())
                .map(asked -> new Subject.OfReport(asked, asked.age().compareTo(Subject.GAP) > 0));
    }

    private static Optional<Subject.OfTicket> ticket(Situation situation, Optional<Situation.Latest> latest) {
        return situation.reported().stream()
                .filter(each -> each.lastWord() != KnownTicket.LastWord.PAST || isContinued(each, latest))
                .findFirst()
                .filter(each -> !each.urgent() && (each.isOpen() || each.surveyed() != null))
                .map(each -> new Subject.OfTicket(
                        each,
                        each.lastWord() == KnownTicket.LastWord.OURS
                                || each.lastWord() == KnownTicket.LastWord.ASSIGNEES))
                .filter(about -> about.ticket().isToldWithin(about.ours() ? Subject.OURS : Subject.GAP)
                        || isContinued(about.ticket(), latest));
    }

    /**
     * An announcement may arrive with a receipt, while the person is still describing their problem. A topic's messages are mostly
     * replies, so the person has moved on.
     */
    private static boolean comesFirst(Subject.OfTicket about, Situation.Latest last, Message message) {
        boolean interrupts = last.question() != null
                && last.question().type() == ChatQuestion.Type.NONE
                && !last.question().isAboutTopic()
                && !about.ours()
                && !QuestionForms.isQuestion(message.text());
        return interrupts || (!last.ours() && about.ticket().told().compareTo(last.age()) < 0);
    }

    private static boolean isContinued(KnownTicket ticket, Optional<Situation.Latest> latest) {
        return latest.filter(last -> last.ticket().equals(ticket.number())).isPresent();
    }
}
