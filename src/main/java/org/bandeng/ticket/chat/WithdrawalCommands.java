package org.bandeng.ticket.chat;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.confirmation.Confirmation.Kind;
import org.bandeng.conversation.confirmation.ConfirmationAnswer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.ticket.TicketStatus;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Handles the exact commands 撤回 and 恢复, each with or without a ticket number. */
@Component
@RequiredArgsConstructor
class WithdrawalCommands {

    private static final Pattern NUMBER = Pattern.compile("(?:编号)?([0-9]{4,9})");

    /** One message withdraws its tickets within this time. Nobody types two messages so fast. */
    private static final Duration ONE_TURN = Duration.ofSeconds(2);

    private final FollowUpRunner followUps;
    private final TicketConfirmations confirmations;

    /** Returns empty if the text is no such command, or if no ticket of the sender fits it. */
    Mono<TurnResult> handle(MessageContext context, Input.Words input, List<RecentTicket> recent) {
        if (ConfirmationAnswer.isQuestion(input.text())) {
            return Mono.empty();
        }
        Matcher number = NUMBER.matcher(AnswerPatterns.normalize(input.text()));
        String named = number.find() ? number.group(1) : "";
        String command = number.replaceFirst("");
        NotificationTexts texts = context.release().notices();
        List<RecentTicket> own = recent.stream()
                .filter(ticket -> ticket.own()
                        && (named.isEmpty() || ticket.number().toString().equals(named)))
                .toList();
        if (!own.isEmpty() && ConfirmationAnswer.isExactly(Kind.RESTORE.code(), command, texts)) {
            return confirmations.restore(context, lastWithdrawn(own));
        }
        // Without a number, the command may mean the report that is being taken.
        boolean reporting =
                context.isInDialog() || !context.dialogState().paused().isEmpty();
        List<RecentTicket> open = own.stream().filter(RecentTicket::isOpen).toList();
        return ConfirmationAnswer.isExactly(Kind.WITHDRAW.code(), command, texts)
                        && open.size() == 1
                        && !(reporting && named.isEmpty())
                ? followUps.run(
                        context, input, ReplyIntent.CANCEL, open.get(0).number().toString())
                : Mono.empty();
    }

    /** Returns the numbers of the tickets that the latest withdrawal ended. */
    static List<String> lastWithdrawn(List<RecentTicket> tickets) {
        List<RecentTicket> withdrawn = tickets.stream()
                .filter(ticket -> ticket.own() && ticket.status() == TicketStatus.WITHDRAWN)
                .toList();
        Instant last = withdrawn.stream()
                .map(RecentTicket::changedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return withdrawn.stream()
                .filter(ticket -> ticket.changedAt().isAfter(last.minus(ONE_TURN)))
                .map(ticket -> ticket.number().toString())
                .toList();
    }
}
