package org.bandeng.ticket.price;

import java.util.Optional;
import org.bandeng.chinese.Amount;
import org.jspecify.annotations.Nullable;

/**
 * A ticket's latest quote and its payment.
 *
 * @param quote null if there is none
 * @param paid the total; null if nothing is recorded
 */
public record Price(@Nullable Quote quote, @Nullable Amount paid) {

    public static final Price NONE = new Price(null, null);

    /** Returns whether the reporter has been asked to pay, has agreed to, or has paid. */
    public boolean concernsReporter() {
        return (quote != null && (quote.isOpen() || quote.status() == Quote.Status.ACCEPTED))
                || (paid != null && paid.fen() > 0);
    }

    public Optional<Quote> openQuote() {
        return Optional.ofNullable(quote).filter(Quote::isOpen);
    }
}
