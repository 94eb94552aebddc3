package org.bandeng.ticket.price;

import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.data.Sql;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores quotes and payments. Changes go through {@link PriceService}. */
@Repository
@RequiredArgsConstructor
public class PriceRepository {

    /** The condition that the job has neither ended nor changed hands since its quote. An ending that was undone does not count. */
    private static final String STANDS = """
            (p.quote_fen is not null and not exists (
                select 1 from ticket_event since where since.ticket_id = p.ticket_id and since.version > p.quote_version
                and since.status not in ('accepted', 'in_progress', 'waiting') and 'undone' is distinct from (
                    select back.cause from ticket_event back where back.ticket_id = p.ticket_id
                    and back.version > since.version and back.status <> since.status order by back.version limit 1)))""";

    /** The condition that the quote in the row {@code p} of {@code ticket_price} waits for an answer. */
    public static final String IS_OPEN = "(p.quote_answer is null and " + STANDS + ")";

    private final Sql sql;

    private record Row(
            TicketId ticketId,
            @Nullable Long quoteFen,
            String quoteFor,
            @Nullable Integer quoteVersion,
            Quote.Status status,
            @Nullable Long paidFen) {

        Price toPrice() {
            return new Price(
                    quoteFen == null || quoteVersion == null
                            ? null
                            : new Quote(new Amount(quoteFen), quoteFor, quoteVersion, status),
                    paidFen == null ? null : new Amount(paidFen));
        }
    }

    /** Returns {@link Price#NONE} if the ticket has neither a quote nor a payment. */
    public Mono<Price> of(TicketId ticket) {
        return of(List.of(ticket)).map(found -> found.getOrDefault(ticket, Price.NONE));
    }

    /** Returns the prices of those tickets that have one. */
    public Mono<Map<TicketId, Price>> of(List<TicketId> tickets) {
        return sql.query(Row.class, """
                select ticket_id, quote_fen, quote_for, quote_version, paid_fen,
                    coalesce(quote_answer, case when %s then 'open' when exists (
                        select 1 from ticket_event e where e.ticket_id = p.ticket_id and e.version > p.quote_version
                        and e.type = 'withdraw' and e.actor = 'resident') then 'declined' else 'unanswered' end) as status
                from ticket_price p where ticket_id = any($1::bigint[])""".formatted(IS_OPEN), tickets).collectMap(Row::ticketId, Row::toPrice);
    }

    /** Returns whether the ticket is on hold for a reporter who has a quote to answer. */
    public Mono<Boolean> isAwaited(Ticket ticket) {
        OnHold hold = ticket.waiting();
        return hold == null || hold.what() != OnHold.Reason.RESIDENT
                ? Mono.just(false)
                : of(ticket.id()).map(price -> price.openQuote().isPresent());
    }

    /** Returns the quote that the reporter has declined and can still accept. */
    public Mono<Quote> declined(TicketId ticket) {
        return sql.query(Row.class, """
                select ticket_id, quote_fen, quote_for, quote_version, paid_fen, quote_answer as status
                from ticket_price p where ticket_id = $1 and quote_answer = 'declined' and %s""".formatted(STANDS), ticket)
                .next()
                .mapNotNull(row -> row.toPrice().quote());
    }

    Mono<Void> saveQuote(Ticket ticket, Amount amount, String subject) {
        return sql.execute("""
                insert into ticket_price (ticket_id, quote_fen, quote_for, quote_version) values ($1, $2, $3, $4)
                on conflict (ticket_id) do update set quote_fen = $2, quote_for = $3, quote_version = $4, quote_answer = null""", ticket.id(), amount.fen(), subject, ticket.version());
    }

    Mono<Void> saveAnswer(TicketId ticket, Quote.Status answer) {
        return sql.execute("update ticket_price set quote_answer = $2 where ticket_id = $1", ticket, answer.code());
    }

    Mono<Void> savePayment(TicketId ticket, Amount paid) {
        return sql.execute("""
                insert into ticket_price (ticket_id, paid_fen) values ($1, $2)
                on conflict (ticket_id) do update set paid_fen = $2""", ticket, paid.fen());
    }
}
