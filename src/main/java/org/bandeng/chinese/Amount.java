package org.bandeng.chinese;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sum of money.
 *
 * @param fen hundredths of a yuan
 */
public record Amount(long fen) {

    /** A larger sum is no repair, and more likely a telephone number. */
    public static final Amount LARGEST = new Amount(9_999_999);

    private static final Pattern TYPED = Pattern.compile("¥?\\s*([0-9]{1,5}(?:\\.[0-9]{1,2})?)\\s*(?:元|块钱?)?");

    public Amount {
        if (fen < 0) {
            throw new IllegalArgumentException("An amount cannot be negative, but is " + fen + " fen");
        }
    }

    /** Reads a form's field, such as 45 or 45.50元. Returns empty for anything else, and beyond {@link #LARGEST}. */
    public static Optional<Amount> parse(String typed) {
        return Optional.of(TYPED.matcher(
                        Normalizer.normalize(typed, Normalizer.Form.NFKC).strip()))
                .filter(Matcher::matches)
                .map(found -> new Amount(
                        new BigDecimal(found.group(1)).movePointRight(2).longValueExact()));
    }

    /** Returns the yuan, with decimals only if there are any. */
    public BigDecimal yuan() {
        return fen % 100 == 0 ? BigDecimal.valueOf(fen / 100) : BigDecimal.valueOf(fen, 2);
    }

    /** Formats the yuan without a unit: 45, 45.50. */
    @Override
    public String toString() {
        return yuan().toPlainString();
    }
}
