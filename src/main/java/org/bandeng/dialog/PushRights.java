package org.bandeng.dialog;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.ReplyPart.Kind;

/** When the account may write to a resident unasked, which decides what the bot can promise. */
public enum PushRights {
    ANY_TIME,
    /** The account has no template messages. */
    FOR_TWO_DAYS,
    /** The account can only leave a message for the next reply. */
    NEVER;

    /**
     * Returns parts that promise only what the account can do, and say how to get the news. A promise may also stand within
     * another part, as it does in the scripts of earlier releases; the notice {@code promises} lists those.
     */
    List<ReplyPart> fit(List<ReplyPart> parts, NotificationTexts texts) {
        if (this == ANY_TIME) {
            return parts;
        }
        Rewordings promises = Rewordings.ofPromises(texts);
        // A promise inside a question gets its two-day note with the reply to the answer.
        // An account that cannot push rewords it at once.
        if (parts.stream()
                .filter(part -> this == NEVER || !part.is(Kind.QUESTION))
                .noneMatch(part -> part.is(Kind.PROMISE) || promises.occurIn(part.text()))) {
            return parts;
        }
        Stream<ReplyPart> kept = this == FOR_TWO_DAYS
                ? parts.stream()
                : parts.stream()
                        .filter(part -> !part.is(Kind.PROMISE)
                                || promises.occurIn(part.wording().text()))
                        .map(promises::applyTo);
        String howToAsk = this == NEVER ? "promise-on-request" : "promise-for-two-days";
        // One hint is enough for a receipt.
        boolean receipt = parts.stream().anyMatch(part -> part.is(Kind.PROMISE));
        return Stream.concat(
                        kept.filter(part -> !(receipt && part.is(Kind.HINT))),
                        Stream.of(texts.part(Kind.ADVICE, howToAsk, Map.of())))
                .toList();
    }
}
