package org.bandeng.ticket.notification;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Amounts;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.Quote;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Tells the reporter of a quote or a payment, and the assignee of the answer. Followers hear no amount. */
@Component
@RequiredArgsConstructor
class PriceNotifications {

    /** The wordings that ask the reporter about a quote. */
    static final Set<String> QUESTIONS = Set.of("quote", "quote-reminder");

    private final PriceRepository prices;
    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final AssigneePushes pushes;
    private final TicketFormatter formatter;
    private final TicketLinks links;
    private final PublishedDialogs dialogs;
    private final Outbox outbox;

    Mono<Void> send(TicketChange change) {
        return change.isAboutPrice()
                ? prices.of(change.after().id()).flatMap(price -> send(change.event(), price))
                : Mono.empty();
    }

    /** Returns an event as a resident is told of it. The reporter's result names what they have paid, and a follower reads no amount. */
    Mono<TicketEvent> forReader(TicketEvent event, Resident reader) {
        Ticket ticket = event.ticket();
        if (!reader.id().equals(ticket.resident())) {
            return Mono.just(event)
                    .filter(_ -> event.actor().staff() != null && Amounts.occurIn(event.note(), _ -> false))
                    .filterWhen(_ -> prices.of(ticket.id()).map(price -> !price.equals(Price.NONE)))
                    .map(_ -> event.withNote(withoutAmounts(event.note())))
                    .defaultIfEmpty(event);
        }
        return Mono.just(ticket)
                .filter(_ -> event.action() == TicketAction.RESOLVE)
                .flatMap(own -> prices.of(own.id()))
                .mapNotNull(Price::paid)
                .filter(paid -> paid.fen() > 0)
                .map(paid -> event.withNote(event.note()
                        + dialogs.notices()
                                .render(
                                        reader.writesEnglish() ? "english-result-paid" : "result-paid",
                                        Map.of("amount", paid.toString()))))
                .defaultIfEmpty(event);
    }

    private String withoutAmounts(String note) {
        String rest = Clauses.of(note).stream()
                .filter(clause -> !Amounts.occurIn(clause, _ -> false))
                .collect(Collectors.joining("，"));
        return rest.isEmpty() ? dialogs.notices().render("price-hidden", Map.of()) : rest;
    }

    /** A quote or an answer that begins or ends a hold is two events. The later one tells, because it has the new deadline. */
    private Mono<Void> send(TicketEvent event, Price price) {
        Quote quote = price.quote();
        if (event.cause() == ChangeReason.PAID) {
            // The result of an open ticket will name the amount.
            return event.ticket().status().isOpen() || price.paid() == null
                    ? Mono.empty()
                    : toReporter(event, "progress", "payment", price.paid(), "", Map.of());
        }
        if (quote == null || (event.action().hasTargetStatus() && event.cause() != ChangeReason.QUOTE_UNANSWERED)) {
            return Mono.empty();
        }
        return event.cause() == ChangeReason.QUOTED
                ? ask(event, quote)
                : toAssignee(event, quote).then(confirm(event, quote));
    }

    /** The reporter hears what a clerk has answered in their name, so that they can object. */
    private Mono<Void> confirm(TicketEvent event, Quote quote) {
        return event.actor().staff() == null
                ? Mono.empty()
                : toReporter(
                        event,
                        "progress",
                        event.cause() == ChangeReason.QUOTE_ACCEPTED ? "quote-accepted-for" : "quote-declined-for",
                        quote.amount(),
                        quote.subject(),
                        Map.of());
    }

    private Mono<Void> ask(TicketEvent event, Quote quote) {
        Map<String, String> choices = new LinkedHashMap<>();
        for (String answer : List.of("yes", "no")) {
            choices.put(
                    "quote:%s:%d-%s".formatted(event.ticket().number(), quote.version(), answer),
                    dialogs.notices().render("caption-quote-" + answer, Map.of()));
        }
        String wording = event.action() == TicketAction.REMIND ? "quote-reminder" : "quote";
        return toReporter(event, "waiting-resident", wording, quote.amount(), quote.subject(), choices);
    }

    /** The message has the name of an ordinary notice, by which an office has chosen the template. */
    private Mono<Void> toReporter(
            TicketEvent event,
            String notice,
            String wording,
            Amount amount,
            String subject,
            Map<String, String> choices) {
        Ticket ticket = event.ticket();
        NotificationTexts texts = dialogs.notices();
        Map<String, String> facts = formatter.forResidents().notificationVariables(ticket);
        facts.put("amount", amount.toString());
        facts.put("text", subject);
        facts.put("note", texts.render(subject.isEmpty() ? "price-paid" : "price-quote", facts));
        facts.put("ticket.status", TicketFormatter.status(ticket, texts));
        facts.put("time", formatter.timestamp(event.at()));
        facts.put(NoticeTemplates.WORDING, wording);
        links.pageOf(ticket).ifPresent(page -> facts.put("page", page));
        return residents
                .find(ticket.resident())
                .filter(reporter -> !reporter.isErased() && (!reporter.openId().isCaller() || !choices.isEmpty()))
                .flatMap(reporter -> {
                    boolean byPhone = reporter.openId().isCaller();
                    String text = texts.render(reporter.writesEnglish() ? "english-" + wording : wording, facts);
                    return outbox.put(OutgoingMessage.ofEvent(
                            reporter.id(),
                            notice,
                            facts,
                            text,
                            byPhone ? Map.of() : choices,
                            ticket.id().value(),
                            event.version(),
                            byPhone));
                })
                .then();
    }

    private Mono<Void> toAssignee(TicketEvent event, Quote quote) {
        String line = dialogs.notices()
                .render("price-quote", Map.of("amount", quote.amount().toString(), "text", quote.subject()));
        String words = event.note().isEmpty() ? line : event.note() + "\n" + line;
        return Mono.justOrEmpty(event.ticket().assignee())
                .filter(assignee -> !assignee.equals(event.actor().staff()))
                .flatMap(staff::find)
                .flatMap(member -> pushes.sendAddition(
                        member, "work-" + Objects.requireNonNull(event.cause()).code(), event, words));
    }
}
