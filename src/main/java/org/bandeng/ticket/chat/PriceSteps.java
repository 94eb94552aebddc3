package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Amounts;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.bandeng.conversation.TurnResult;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.nlu.JobNews;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.PriceService;
import org.bandeng.ticket.price.Quote;
import org.bandeng.ticket.staff.MentionException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out what a repairer says about money: a quote, and a payment. */
@Component
@RequiredArgsConstructor
class PriceSteps {

    private final PriceService priceService;
    private final PriceRepository prices;
    private final ColleagueWords notes;
    private final TicketFormatter formatter;

    /**
     * Sends a quote, or asks for its amount.
     *
     * @param earlier what it is for, if he has said that before; otherwise empty
     */
    Mono<TurnResult> quote(String words, String earlier, Job job) {
        JobText text = job.read(words);
        String subject = Stream.of(earlier, text.forResident())
                .map(PriceSteps::withoutBareAmount)
                .filter(AnswerPatterns::isSentence)
                .findFirst()
                .map(each -> Excerpt.of(each, PriceService.LONGEST_SUBJECT / 2))
                .orElse("");
        return Mono.justOrEmpty(text.amount())
                .flatMap(amount -> send(amount, subject, job))
                .switchIfEmpty(Mono.fromSupplier(() -> job.ask(
                        "job-quote-ask", Map.of("title", job.line()), job.step(JobSteps.QUOTE, words, subject))));
    }

    /** The quote names its amount already. */
    private static String withoutBareAmount(String words) {
        List<String> clauses = Clauses.of(words);
        return clauses.stream().noneMatch(Amounts::isBare)
                ? words
                : clauses.stream().filter(clause -> !Amounts.isBare(clause)).collect(Collectors.joining("，"));
    }

    /** Without words of his own that the resident may read, the price is for what the last quote was for, or for the reported problem. */
    private Mono<TurnResult> send(Amount amount, String said, Job job) {
        return prices.of(job.ticket().id())
                .map(price -> said.isEmpty() ? usualSubject(price.quote(), job) : said)
                .flatMap(subject -> priceService
                        .quote(job.ticket().number(), job.actor(), amount, subject)
                        .map(now -> job.reply(
                                waitsForResident(now) ? "job-quoted" : "job-quoted-running",
                                facts(now, amount, subject))))
                .onErrorResume(
                        refused -> refused instanceof ValidationException
                                || refused instanceof MentionException
                                || refused instanceof IllegalTicketActionException,
                        _ -> Mono.just(job.reply("job-not-quoted", facts(job.ticket(), amount, ""))));
    }

    private static boolean waitsForResident(Ticket ticket) {
        OnHold hold = ticket.waiting();
        return hold != null && hold.what() == OnHold.Reason.RESIDENT;
    }

    /** An earlier subject may name the earlier price. */
    private static String usualSubject(@Nullable Quote earlier, Job job) {
        return Optional.ofNullable(earlier)
                .map(quote -> quote.subject()
                        .replaceFirst(Pattern.quote(quote.amount().toString()) + "(?:元|块钱?)?$", ""))
                .filter(subject ->
                        AnswerPatterns.isSentence(subject) && !job.read(subject).hasAmount())
                .orElseGet(() -> job.context().render("job-quote-for", Map.of("summary", job.problem())));
    }

    /** Returns whether the resident has a quote that they have not accepted. */
    Mono<Boolean> isHaggling(Job job) {
        return prices.of(job.ticket().id())
                .mapNotNull(Price::quote)
                .map(quote -> quote.isOpen() || quote.status() == Quote.Status.DECLINED)
                .defaultIfEmpty(false);
    }

    /** A yes at the door is not on record, and he may think that his word for it is enough. */
    Mono<TurnResult> withOpenQuote(TurnResult reply, Job job) {
        return prices.of(job.ticket().id())
                .flatMap(price -> Mono.justOrEmpty(price.openQuote()))
                .map(quote -> reply.with(job.context()
                        .part(
                                ReplyPart.Kind.ADVICE,
                                "job-quote-open",
                                Map.of("amount", quote.amount().toString()))))
                .defaultIfEmpty(reply);
    }

    /** The words stay on the job, also if he never answers. Returns empty if there is no amount to ask about. */
    Mono<TurnResult> askAboutPayment(String words, Job job) {
        return prices.of(job.ticket().id())
                .flatMap(price -> Mono.justOrEmpty(question(words, price, job)))
                .delayUntil(_ -> notes.note(words, job.ticket(), job.actor()));
    }

    private static Optional<TurnResult> question(String words, Price price, Job job) {
        Amount before = price.paid();
        String note =
                before == null ? "" : job.context().render("job-paid-before", Map.of("amount", before.toString()));
        return likelyPaid(job.read(words), price)
                .map(amount -> job.ask(
                        "job-paid-ask",
                        Map.of("title", job.line(), "amount", amount.toString(), "note", note),
                        job.step(JobSteps.PAID, words, amount.toString())));
    }

    /** 钱收了 means the price that was agreed, and 还没收 takes a recorded payment back. */
    private static Optional<Amount> likelyPaid(JobText text, Price price) {
        if (text.news() == JobNews.UNPAID) {
            return Optional.ofNullable(price.paid())
                    .filter(paid -> paid.fen() > 0)
                    .map(_ -> new Amount(0));
        }
        return text.hasAmount()
                ? Amounts.in(text.text(), text.isName())
                : Optional.ofNullable(price.quote())
                        .filter(quote -> quote.status() == Quote.Status.ACCEPTED)
                        .map(Quote::amount);
    }

    Mono<TurnResult> recordPayment(Amount paid, Job job) {
        return priceService
                .recordPayment(job.ticket().number(), job.actor(), paid)
                .map(now -> job.reply(now.status().isOpen() ? "job-paid-open" : "job-paid", facts(now, paid, "")));
    }

    /** Records the payment that the choice has named, before the result goes out. Returns empty if it has named none. */
    Mono<ReplyPart> beforeResult(String words, Job job) {
        return Mono.justOrEmpty(job.read(words).paid())
                .flatMap(paid -> priceService
                        .recordPayment(job.ticket().number(), job.actor(), paid)
                        .map(now -> job.context().part(ReplyPart.Kind.ADVICE, "job-paid", facts(now, paid, ""))));
    }

    /** After a job with a price is closed without a payment, he is asked about one that his words tell of, or else reminded to tell. */
    Mono<TurnResult> afterResult(TurnResult closed, String words, Job job) {
        JobText text = job.read(words);
        return Mono.just(job.ticket())
                .filter(ticket -> !ticket.status().isOpen()
                        && closed.after().dialogState().top() == null)
                .flatMap(ticket -> prices.of(ticket.id()))
                .filter(price -> price.paid() == null)
                .flatMap(price -> Mono.justOrEmpty(
                                text.mayBePaid()
                                        ? question(words, price, job)
                                                .map(asked -> closed.withParts(Stream.concat(
                                                                        closed.parts().stream(), asked.parts().stream())
                                                                .toList())
                                                        .withState(closed.after()
                                                                .withConfirmation(asked.after()
                                                                        .confirmation())))
                                        : likelyPaid(text, price)
                                                .map(amount -> closed.with(job.context()
                                                        .part(
                                                                ReplyPart.Kind.ADVICE,
                                                                "job-paid-hint",
                                                                facts(job.ticket(), amount, "")))))
                        .defaultIfEmpty(text.hasAmount() ? withCallForTotal(closed, job) : closed))
                .defaultIfEmpty(closed);
    }

    /** Of several sums none is recorded, and he must not think that one was. */
    static TurnResult withCallForTotal(TurnResult reply, Job job) {
        return reply.with(job.context().part(ReplyPart.Kind.ADVICE, "job-paid-unclear", Map.of()));
    }

    private Map<String, String> facts(Ticket ticket, Amount amount, String subject) {
        Map<String, String> facts = formatter.notificationVariables(ticket);
        facts.put("amount", amount.toString());
        facts.put("text", subject);
        return facts;
    }
}
