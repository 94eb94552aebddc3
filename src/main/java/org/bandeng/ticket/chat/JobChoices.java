package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.nlu.JobNews;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Offers a repairer a choice under his note, and turns his tap into a step with the note's words. */
@Component
@RequiredArgsConstructor
class JobChoices {

    /** Later, a typed 修好了 is news of its own, and words about unfinished work are no result any more. */
    private static final Duration JUST_WRITTEN = Duration.ofMinutes(5);
    /** The step that asks what the job waits for. */
    static final String WHICH_WAIT = "which-wait";
    /** The step that sends words to the resident as they are. */
    static final String SEND = "send";

    /** These can still be typed after a 嗯. The others are also commands of their own, or send the words whole. */
    static final Set<JobChoice> AFTER_A_NOD =
            Set.of(JobChoice.WAIT, JobChoice.QUOTE, JobChoice.COLLEAGUE, JobChoice.ELSEWHERE);

    private final ColleagueWords notes;
    private final PriceRepository prices;
    private final TicketRepository tickets;
    private final Transcript transcript;
    private final Clock clock;

    /** Returns the receipt of a note, with what can be done with it. */
    static List<ReplyPart> offer(Job noted, String words, List<JobChoice> choices, String notice) {
        return offer(noted, words, ColleagueWords.referenceTo(noted.ticket()), choices, notice);
    }

    static List<ReplyPart> offer(Job job, String words, String reference, List<JobChoice> choices, String notice) {
        MessageContext context = job.context();

        return List.of(context.part(
                ReplyPart.Kind.RECEIPT,
                notice,
                Map.of(
                        "title",
                        job.line(),
                        "note",
                        preview(job, words, choices),
                        "options",
                        JobChoice.line(choices, reference, context.release().notices()))));
    }

    /** The guess about asides can fail, so he reads which of his words a tap would show to the resident. */
    private static String preview(Job job, String words, List<JobChoice> choices) {
        if (choices.contains(JobChoice.ELSEWHERE)) {
            String advice = advice(job, words);
            return advice.isEmpty() ? "" : job.context().render("job-choice-advice", Map.of("text", advice));
        }
        return choices.contains(JobChoice.DONE) ? previewInDoubt(job, words) : "";
    }

    private static String advice(Job job, String words) {
        return job.isConfidential() ? "" : job.read(words).asAdvice();
    }

    private static String previewInDoubt(Job job, String words) {
        JobText text = job.read(words);
        if (text.paid().isPresent()) {
            return job.context()
                    .render(
                            "job-choice-paid",
                            Map.of("amount", text.paid().get().toString(), "text", result(job, words)));
        }
        if (isResult(text)) {
            return job.context().render("job-choice-result", Map.of("text", result(job, words)));
        }
        String shown = text.asMessage().isEmpty() ? text.forResident() : text.asMessage();
        return mayBeShown(shown, job) ? job.context().render("job-choice-shown", Map.of("text", shown)) : "";
    }

    /** Returns the choice for somebody who has answered it with a yes. After a mere remark, that only nods, and nothing is offered. */
    static Optional<List<ReplyPart>> again(TicketEvent note, Job job) {
        JobText text = job.read(note.note());
        return Optional.of(text.news())
                .filter(news -> text.needsChoice() || (news != JobNews.OTHER && news != JobNews.OFFICE))
                .map(news -> offer(
                        job,
                        note.note(),
                        ColleagueWords.referenceTo(note.ticket()),
                        news == JobNews.NOT_OURS ? JobChoice.NOT_OURS : JobChoice.IN_DOUBT,
                        "job-choice-again"));
    }

    /** Finds the note that a choice is about. A typed choice has no reference, and needs a note that was just written. */
    Mono<TicketEvent> noteOf(String reference, boolean mustBeLastSaid, StaffMember member, MessageContext context) {
        return notes.findNotes(reference, member)
                .filter(note -> !reference.isEmpty() || isJustWritten(note))
                .filterWhen(note -> reference.isEmpty() && mustBeLastSaid
                        ? transcript
                                .saidMoreAfter(context.sender(), context.messageId(), note.at())
                                .map(more -> !more && !QuestionForms.isQuestion(note.note()))
                        : Mono.just(true))
                .sort(Comparator.comparingLong(TicketEvent::id).reversed())
                .collectList()
                // One message may have left notes on two jobs.
                .filter(found -> found.stream()
                                .filter(note -> isWithLatest(note, found.getFirst()))
                                .map(note -> note.ticket().id())
                                .distinct()
                                .count()
                        == 1)
                .map(List::getFirst)
                .filterWhen(note -> reference.isEmpty() ? isUnused(note, member) : Mono.just(true));
    }

    private static boolean isWithLatest(TicketEvent note, TicketEvent latest) {
        return note.at().plus(KnownTicket.ONE_TURN).isAfter(latest.at());
    }

    /** Returns whether its author has done nothing on the job since, but for accepting it. */
    Mono<Boolean> isUnused(TicketEvent note, StaffMember member) {
        return tickets.history(note.ticket())
                .all(later -> later.version() <= note.version()
                        || later.action() == TicketAction.ACCEPT
                        || !member.id().equals(later.actor().staff()));
    }

    private boolean isJustWritten(TicketEvent note) {
        return note.at().plus(JUST_WRITTEN).isAfter(clock.instant());
    }

    /** With several jobs, or after a mere remark, a typed 修好了 may be news of its own. The bot then asks, as for any result. */
    Mono<Boolean> mayBeTyped(JobChoice choice, TicketEvent note, Job job) {
        JobText text = job.read(note.note());
        if (choice != JobChoice.DONE) {
            return Mono.just(text.news() != JobNews.OFFICE);
        }
        return tickets.assignedTo(job.member().id())
                .count()
                .map(held -> held == 1 && (text.mayBeDone() || text.hasAmount()));
    }

    /** A tap on an old price must not replace a later quote, which the resident may have accepted. */
    Mono<Boolean> isCurrent(JobChoice choice, TicketEvent note, Job job) {
        return (choice == JobChoice.QUOTE || choice == JobChoice.TELL)
                        && job.read(note.note()).hasAmount()
                ? prices.of(job.ticket().id())
                        .mapNotNull(Price::quote)
                        .map(quote -> quote.version() < note.version())
                        .defaultIfEmpty(true)
                : Mono.just(true);
    }

    Mono<GeneralCommand.Work> stepOf(JobChoice choice, TicketEvent note, Job job) {
        String words = note.note();
        return choice == JobChoice.DONE
                ? isUnused(note, job.member())
                        .map(unused ->
                                unused && !job.isConfidential() && (isJustWritten(note) || isResult(job.read(words)))
                                        ? job.step(JobSteps.RESOLVE, words, result(job, words))
                                        : job.step(JobSteps.RESOLVE, "", ""))
                : Mono.just(otherStep(choice, words, ColleagueWords.referenceTo(note.ticket()), job));
    }

    private static boolean isResult(JobText text) {
        return text.mayBeDone() && !text.mayBeUnfinished();
    }

    private static GeneralCommand.Work otherStep(JobChoice choice, String words, String reference, Job job) {
        JobText text = job.read(words);
        return switch (choice) {
            case WAIT ->
                switch (text.news()) {
                    case PARTS -> hold("wait-parts", words, job);
                    case CONTRACTOR -> hold(JobSteps.WAIT_CONTRACTOR, words, job);
                    default -> job.step(WHICH_WAIT, words, reference);
                };
            case PARTS -> hold("wait-parts", words, job);
            case CONTRACTOR -> hold(JobSteps.WAIT_CONTRACTOR, words, job);
            // 敲了半天门没人 would sound like a reproach.
            case RESIDENT -> job.step("wait-resident", words, standardWords("wait-resident", job));
            case QUOTE -> job.step(JobSteps.QUOTE, words, "");
            case COLLEAGUE -> job.step("decline", words, "");
            case UP -> job.step(JobSteps.ESCALATE, words, "");
            case ELSEWHERE ->
                job.step(
                        JobSteps.EXPLAIN,
                        words,
                        job.context()
                                .release()
                                .notices()
                                .renderFilledLines("job-told-elsewhere", Map.of("text", advice(job, words))));
            case TELL, DONE -> job.step(SEND, words, text.asMessage());
        };
    }

    private static GeneralCommand.Work hold(String step, String words, Job job) {
        return job.step(step, words, told(step, words, job));
    }

    static String result(Job job, String words) {
        return told(JobSteps.RESOLVE, words, job);
    }

    private static String told(String step, String words, Job job) {
        JobText text = job.read(words);
        String own = step.equals(JobSteps.RESOLVE) ? text.asResult() : text.forResident();
        return mayBeShown(own, job) ? own : standardWords(step, job);
    }

    private static boolean mayBeShown(String words, Job job) {
        return AnswerPatterns.isSentence(words) && !job.isConfidential();
    }

    private static String standardWords(String step, Job job) {
        return job.context().render(JobSteps.standardWords(step), Map.of());
    }
}
