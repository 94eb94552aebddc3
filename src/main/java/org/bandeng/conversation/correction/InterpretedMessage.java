package org.bandeng.conversation.correction;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.interpreter.command.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A resident's message with what the bot and staff made of it.
 *
 * @param text empty if it has no words
 * @param corrections the commands that staff have carried out for it, the latest last
 * @param learned whether the bot goes by the latest correction
 * @param ticketId the ticket that it is attached to, or null
 */
public record InterpretedMessage(
        long id,
        String text,
        Instant at,
        StoredInterpretation interpretation,
        List<CommandSummary> corrections,
        boolean learned,
        @Nullable Long ticketId) {

    /** An answer to an older message would only puzzle the resident. */
    private static final Duration CORRECTABLE = Duration.ofDays(7);

    public InterpretedMessage {
        corrections = List.copyOf(corrections);
    }

    public boolean isCorrectable(Instant now) {
        return !text.isBlank() && at.plus(CORRECTABLE).isAfter(now);
    }

    /** Returns whether the words stayed with their subject in doubt, and staff have not said what they meant. */
    public boolean mayBeOtherMatter() {
        return corrections.isEmpty() && interpretation.commands().stream().anyMatch(CommandSummary::isOtherMatter);
    }

    /** Returns whether staff have carried out the command with this code. */
    public boolean isCorrectedTo(String code) {
        return corrections.stream().anyMatch(done -> done.code().equals(code));
    }

    /** Returns whether the bot's own reading has led to a ticket. One that needed more answers is known by its words. */
    public boolean hasOpened(long ticket, String words, Instant openedAt) {
        boolean opens =
                interpretation.reported() || interpretation.did(Verb.RAISE_ALARM) || interpretation.did(Verb.ASK);
        boolean same = (ticketId != null && ticketId == ticket) || (!text.isEmpty() && words.startsWith(text));
        return opens && same && !openedAt.isBefore(at);
    }
}
