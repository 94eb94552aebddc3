package org.bandeng.ticket.chat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.PriceService;
import org.bandeng.ticket.price.Quote;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes the reporter's answer to a quote. Only a tap or a plain yes is consent. Any other words go to the repairer. */
@Component
@RequiredArgsConstructor
class QuoteAnswers implements ChatFeature {

    private static final Pattern TAPPED = Pattern.compile("([0-9]{1,6})-(yes|no)");

    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final PriceRepository prices;
    private final PriceService priceService;
    private final TicketFormatter formatter;
    private final Attachments attachments;
    private final Clock clock;

    private record Asked(Ticket ticket, Quote quote, MessageContext context) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.of(
                        "quote",
                        (tap, context) -> Mono.just(TAPPED.matcher(tap.words()))
                                .filter(Matcher::matches)
                                .flatMap(id -> tapped(
                                        String.valueOf(tap.number()),
                                        Integer.parseInt(id.group(1)),
                                        id.group(2).equals("yes"),
                                        context))),
                ChatCommand.exact(
                        "quote-link",
                        ChatCommand.Reader.matching("(不?)同意报价(?:" + JobChoice.REFERENCE + ")?"),
                        (said, context) -> linked(said.words().isEmpty(), context)),
                ChatCommand.of(
                        "quote-words",
                        (said, context) -> own(String.valueOf(said.number()), context)
                                .flatMap(ticket -> open(ticket, context))
                                .flatMap(asked -> inWords(asked, said.words())),
                        ChatCommand.Flag.SPOKEN));
    }

    /** A link's id names the quote. Without one, the words are read like any others. */
    private Mono<Notice> linked(boolean accepts, MessageContext context) {
        return Mono.just(context.content())
                .ofType(InboundMessage.Content.Text.class)
                .map(said -> said.choice().isEmpty() ? said.text().replaceAll("[^0-9-]", "") : said.choice())
                .filter(id -> id.matches(JobChoice.REFERENCE))
                .map(id -> id.split("-", -1))
                .flatMap(id -> tapped(id[0], Integer.parseInt(id[1]), accepts, context));
    }

    private Mono<Notice> tapped(String number, int version, boolean accepts, MessageContext context) {
        return own(number, context)
                .flatMap(ticket -> open(ticket, context)
                        .switchIfEmpty(accepts ? declined(ticket, version, context) : Mono.empty())
                        .flatMap(asked -> asked.quote.version() == version
                                ? answer(asked, accepts, "")
                                : Mono.just(withLinks("quote-changed", asked)))
                        .defaultIfEmpty(
                                Notice.of(inLanguage("quote-not-open", context)).with("ticket.number", number)))
                .defaultIfEmpty(Notice.of("tap-outdated"));
    }

    private Mono<Notice> inWords(Asked asked, String words) {
        MessageContext context = asked.context;
        if (context.isListed("quote-no", words)) {
            return answer(asked, false, words);
        }
        Mono<Boolean> agrees = context.isListed("quote-okay", words)
                ? isLastSaid(asked)
                : Mono.just(context.isListed("quote-yes", words));
        return agrees.flatMap(yes -> yes ? answer(asked, true, words) : passOn(asked, words));
    }

    /** After any other words of either side, or a day later, 好的 only nods. */
    private Mono<Boolean> isLastSaid(Asked asked) {
        return tickets.history(asked.ticket)
                .filter(event -> event.cause() == ChangeReason.QUOTED
                        || (event.actor().kind() != Actor.Kind.SYSTEM && !event.isPrivate()))
                .takeLast(1)
                .any(last -> last.cause() == ChangeReason.QUOTED
                        && last.at().plus(Subject.OURS).isAfter(clock.instant()));
    }

    private Mono<Notice> answer(Asked asked, boolean accepts, String words) {
        return priceService
                .answer(asked.ticket.number(), asked.quote.version(), Actor.RESIDENT, accepts, words)
                .delayUntil(_ -> attach(asked))
                .map(now -> notice(
                        accepts ? "quote-accepted" : "quote-declined", new Asked(now, asked.quote, asked.context)));
    }

    private Mono<Notice> passOn(Asked asked, String words) {
        return attach(asked)
                .then(Mono.defer(() -> ticketService.change(
                        asked.ticket.number(), TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, words))))
                .thenReturn(withLinks("quote-words-passed-on", asked));
    }

    private Mono<Void> attach(Asked asked) {
        return attachments.attach(
                asked.context.sender(),
                asked.context.messageId(),
                asked.ticket.id().value());
    }

    private Mono<Ticket> own(String number, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::byNumber)
                .filter(ticket -> ticket.resident().equals(context.sender()));
    }

    private Mono<Asked> open(Ticket ticket, MessageContext context) {
        return prices.of(ticket.id())
                .flatMap(price -> Mono.justOrEmpty(price.openQuote()))
                .map(quote -> new Asked(ticket, quote, context));
    }

    private Mono<Asked> declined(Ticket ticket, int version, MessageContext context) {
        return prices.declined(ticket.id())
                .filter(quote -> quote.version() == version)
                .map(quote -> new Asked(ticket, quote, context));
    }

    private Notice withLinks(String name, Asked asked) {
        String captions = Stream.of("yes", "no")
                .map(answer -> asked.context.render("caption-quote-" + answer, Map.of()))
                .collect(Collectors.joining(Repair.SEPARATOR));
        return notice(name, asked).with("options", captions + asked.ticket.number() + "-" + asked.quote.version());
    }

    private Notice notice(String name, Asked asked) {
        return Notice.of(inLanguage(name, asked.context))
                .with("ticket.number", asked.ticket.number())
                .with("amount", asked.quote.amount())
                .with("text", asked.quote.subject())
                .with(
                        "ticket.status",
                        formatter
                                .forResidents()
                                .statusWithDeadline(
                                        asked.ticket, asked.context.release().notices()));
    }

    private static String inLanguage(String notice, MessageContext context) {
        return context.resident().writesEnglish() ? "english-" + notice : notice;
    }
}
