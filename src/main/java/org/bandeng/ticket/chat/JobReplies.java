package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Amounts;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.WaitingDays;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.nlu.JobNews;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out the steps of a job that need no script: a note with its choice or card, a price, passing it up, and taking a resolution back. */
@Component
@RequiredArgsConstructor
class JobReplies {

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;
    private final ColleagueWords colleagueWords;
    private final JobCards cards;
    private final PriceSteps priceSteps;
    private final AssigneeCommands commands;
    private final Clock clock;

    /** Returns empty unless the ticket is the member's own job. */
    Mono<Job> find(String number, StaffMember member, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .filter(ticket -> member.id().equals(ticket.assignee()) && ticket.allows(TicketAction.NOTE))
                // A resolved job keeps its assignee when it becomes a complaint about his company.
                .filterWhen(ticket -> ticket.aboutCompany()
                        ? viewers.visibilityOf(member).map(visibility -> visibility.mayWorkOn(ticket))
                        : Mono.just(true))
                .flatMap(ticket ->
                        viewers.actorOf(member, ticket).map(actor -> new Job(ticket, member, actor, context)));
    }

    /** Returns empty if the step is the script's. */
    Mono<TurnResult> take(GeneralCommand.Work work, Job job) {
        String words = work.words();
        return switch (work.action()) {
            case JobSteps.UNDO -> undo(words, job);
            case JobSteps.ESCALATE -> escalate(words, job);
            case JobSteps.CARD, JobSteps.ASIDE -> note(words, work.action().equals(JobSteps.CARD), job);
            case JobSteps.TELL_RESIDENT -> tell(words, job);
            case JobSteps.ACCEPT, JobSteps.START -> setOff(work, job);
            case JobSteps.QUOTE -> priceSteps.quote(words, work.told(), job);
            case JobSteps.PAID ->
                Amount.parse(work.told())
                        .map(paid -> priceSteps.recordPayment(paid, job))
                        .orElseGet(() -> priceSteps
                                .askAboutPayment(words, job)
                                .switchIfEmpty(Mono.defer(() -> note(words, false, job)
                                        .map(noted -> job.read(words).isAboutMoney()
                                                        && job.read(words).news() != JobNews.UNPAID
                                                ? PriceSteps.withCallForTotal(noted, job)
                                                : noted))));
            case JobSteps.NOT_OURS -> noteWith(words, JobChoice.NOT_OURS, "job-choice-not-ours", job);
            case JobSteps.FOR_OFFICE ->
                colleagueWords
                        .note(words, job.ticket(), job.actor())
                        .map(noted -> receipt("job-noted", job.with(noted)));
            case JobChoices.WHICH_WAIT ->
                Mono.just(job.reply(JobChoices.offer(job, words, work.told(), JobChoice.WAITS, "job-choice-wait")));
            case JobChoices.SEND -> send(work.told(), job);
            default ->
                keepWords(work, job)
                        .then(
                                work.action().equals(JobSteps.WAIT_CONTRACTOR)
                                        ? waitForContractor(work, job)
                                        : Mono.empty());
        };
    }

    private Mono<Void> keepWords(GeneralCommand.Work work, Job job) {
        boolean isFiltered = !work.told().isEmpty()
                || (work.action().equals(JobSteps.WAIT_CONTRACTOR)
                        && !work.words().isBlank());
        return !isFiltered || work.told().equals(work.words())
                ? Mono.empty()
                : colleagueWords.noteOnce(work.words(), job.ticket(), job.actor());
    }

    /** Words for the resident go to the script, unless they name a price. All others are noted. */
    private Mono<TurnResult> tell(String words, Job job) {
        return quoteIn(words, job)
                .switchIfEmpty(colleagueWords
                        .forResident(words, job.ticket(), job.actor(), job.context())
                        .hasElement()
                        .flatMap(meant -> meant ? Mono.empty() : note(words, false, job)));
    }

    /** An amount is a quote if he asks the resident about it, or if they have asked what it costs. */
    private Mono<TurnResult> quoteIn(String words, Job job) {
        Optional<String> addressed = ToResident.wordsOf(words);
        JobText text = job.read(addressed.orElse(words));
        if (!job.ticket().status().isOpen() || !text.hasAmount() || ToResident.asksForSecrecy(words)) {
            return Mono.empty();
        }
        boolean quotes = text.news() == JobNews.QUOTE;
        Mono<Boolean> meant = addressed.isPresent()
                ? Mono.just(quotes)
                : priceSteps
                        .isHaggling(job)
                        // 两个插座加20上门费 explains the last quote, and replaces none.
                        .filter(haggling -> Amounts.isBare(words) || (quotes && !haggling))
                        .flatMap(_ -> isAskedForPrice(job));
        return meant.filter(yes -> yes)
                .delayUntil(_ -> text.text().equals(text.forResident())
                        ? Mono.empty()
                        : colleagueWords.note(words, job.ticket(), job.actor()))
                .flatMap(_ -> addressed.isPresent()
                        ? priceSteps.quote(text.text(), text.asMessage(), job)
                        : priceSteps.quote(text.text(), "", job));
    }

    private Mono<Boolean> isAskedForPrice(Job job) {
        return colleagueWords
                .questionTo(job.actor(), job.ticket())
                .collectList()
                .filter(questions -> !questions.isEmpty())
                .flatMap(questions ->
                        questions.stream().anyMatch(question -> QuestionForms.PRICE.occurIn(question.note()))
                                ? Mono.just(true)
                                : priceSteps
                                        .isHaggling(job)
                                        .map(open -> open && questions.stream().noneMatch(JobReplies::asksForNumber)));
    }

    /** 20 answers 要修多少分钟, and lowers no price. */
    private static boolean asksForNumber(TicketEvent question) {
        return question.note().contains("多") || question.note().contains("几");
    }

    /** The first price that he passes on is a quote. A later one may only explain it, so that takes the tap on 报价. */
    private Mono<TurnResult> send(String words, Job job) {
        JobText text = job.read(words);
        boolean priced = job.ticket().status().isOpen()
                && text.news() == JobNews.QUOTE
                && text.amount().isPresent();
        return priceSteps
                .isHaggling(job)
                .flatMap(haggling -> priced && !haggling ? priceSteps.quote(words, "", job) : sendAsIs(words, job));
    }

    private Mono<TurnResult> sendAsIs(String words, Job job) {
        return words.isEmpty() || job.ticket().isHandedOver()
                ? Mono.just(receipt("job-not-sent", job))
                : colleagueWords
                        .sendOnce(words, job.ticket(), job.actor())
                        .map(sent -> job.reply(
                                "job-sent",
                                Map.of(
                                        "ticket.number",
                                        sent.number().toString(),
                                        "ticket.title",
                                        sent.title(),
                                        "text",
                                        words)));
    }

    /** An office's own script does not know this hold. */
    private Mono<TurnResult> waitForContractor(GeneralCommand.Work work, Job job) {
        String told = Stream.of(work.told(), job.read(work.words()).forResident())
                .filter(AnswerPatterns::isSentence)
                .findFirst()
                .orElseGet(() -> job.context().render(JobSteps.standardWords(work.action()), Map.of()));
        return Mono.defer(() -> commands.execute(
                        new DialogAction.Work(work.action(), work.ticket(), told, "", daysOf(work.words()), ""),
                        job.context()))
                .flatMap(outcome -> tickets.find(job.ticket().id())
                        .map(now -> receipt(
                                outcome.isTrue("done") ? "job-waits-for-contractor" : "job-cannot-wait",
                                job.with(now))));
    }

    /** Somebody who cannot say gets the usual wait, and work that has to wait for weeks the longest. */
    int daysOf(String words) {
        return WaitingDays.in(words, LocalDate.now(clock))
                .orElse(JobNews.in(words) == JobNews.LONG ? WaitingDays.LONGEST : WaitingDays.USUAL);
    }

    /** 马上到，他家有狗 says more than the step. Repeating the start is no mistake. */
    private Mono<TurnResult> setOff(GeneralCommand.Work work, Job job) {
        if (work.action().equals(JobSteps.START) && job.ticket().status() == TicketStatus.IN_PROGRESS) {
            return note(work.words(), false, job);
        }
        return Mono.just(work.words())
                .filter(words -> !words.isEmpty() && Clauses.of(words).size() > 1)
                .flatMap(words -> colleagueWords.note(words, job.ticket(), job.actor()))
                .then(Mono.empty());
    }

    /** A job that he works on gets the choice. The card answers a question, and has the steps of an offered or a closed job. */
    private Mono<TurnResult> note(String words, boolean asks, Job job) {
        if (words.isBlank()) {
            return withCard(receipt("job-card-title", job), asks, job);
        }
        if (!asks && job.ticket().status().isOpen()) {
            return noteWith(
                            words,
                            JobChoice.IN_DOUBT,
                            job.ticket().allows(TicketAction.ACCEPT) ? "job-choice-offered" : "job-choice",
                            job)
                    .flatMap(choice -> priceSteps.withOpenQuote(withResumeHint(choice, job), job));
        }
        return colleagueWords
                .note(words, job.ticket(), job.actor())
                .flatMap(noted -> withCard(
                        job.reply(
                                asks ? "job-card-asked" : ColleagueWords.NOTED,
                                ColleagueWords.receipt(noted).facts()),
                        asks,
                        job.with(noted)));
    }

    /** After 轮子到了，下午去装, no choice ends the hold. A wait for the resident ends with their answer. */
    private static TurnResult withResumeHint(TurnResult choice, Job job) {
        OnHold hold = job.ticket().waiting();
        return hold == null || hold.what() == OnHold.Reason.RESIDENT
                ? choice
                : choice.with(job.context().part(ReplyPart.Kind.ADVICE, "job-still-waits", Map.of()));
    }

    private Mono<TurnResult> noteWith(String words, List<JobChoice> choices, String notice, Job job) {
        return colleagueWords
                .note(words, job.ticket(), job.actor())
                .map(noted -> job.reply(JobChoices.offer(job.with(noted), words, choices, notice)));
    }

    private Mono<TurnResult> undo(String words, Job job) {
        Ticket ticket = job.ticket();
        return isOwnResolution(job)
                .filter(own -> own)
                .flatMap(_ -> ticketService.undoResolution(
                        ticket.number(), ticket.version(), job.member().id()))
                .flatMap(open -> words.isEmpty() ? Mono.just(open) : colleagueWords.note(words, open, job.actor()))
                .map(job::with)
                .flatMap(open -> withCard(receipt("job-undone", open), false, open))
                .switchIfEmpty(Mono.fromSupplier(() -> receipt("job-not-undone", job)));
    }

    /** As in the inbox, people take back only their own step. A repairer may notice the mistake only at the next door, so there is more time. */
    private Mono<Boolean> isOwnResolution(Job job) {
        return tickets.history(job.ticket())
                .filter(event -> event.action().hasTargetStatus() || event.action() == TicketAction.RATE)
                .takeLast(1)
                .any(last -> last.action() == TicketAction.RESOLVE
                        && job.member().id().equals(last.actor().staff())
                        && last.at().plus(KnownTicket.ONE_CONVERSATION).isAfter(clock.instant()));
    }

    private Mono<TurnResult> escalate(String words, Job job) {
        String reason = words.isEmpty() ? job.context().render("job-escalate-reason", Map.of()) : words;
        return ticketService
                .change(job.ticket().number(), TicketCommand.of(TicketAction.ESCALATE, job.actor(), reason))
                .map(up -> receipt("job-escalated", job.with(up)))
                .onErrorResume(
                        IllegalTicketActionException.class,
                        _ -> withCard(receipt("job-not-escalated", job), false, job));
    }

    private Mono<TurnResult> withCard(TurnResult receipt, boolean asked, Job job) {
        return cards.of(
                        job.ticket(),
                        job.member(),
                        asked,
                        job.context().release().notices())
                .map(card -> receipt.withParts(
                        Stream.concat(receipt.parts().stream(), card.stream()).toList()));
    }

    private TurnResult receipt(String notice, Job job) {
        return job.reply(notice, formatter.notificationVariables(job.ticket()));
    }
}
