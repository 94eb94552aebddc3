package org.bandeng.inbox;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.Transcript.LinkedMessage;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;

/**
 * Applies {@link TicketVisibility} to a conversation, of which few messages are attached to a ticket. Pure.
 *
 * <ol>
 *   <li>A message and the bot's reply share the fate of the tickets that they are attached to, name or gave their words to.
 *   <li>The rest of a dialog shares the fate of its tickets. An unfinished report has no place yet, and so is in no scope.
 *   <li>Any other message may be about any ticket. It is hidden while the resident has a hidden ticket, unless it answers a
 *       message of staff that the reader may see. A firm's people never see it otherwise, because it was told to the community.
 * </ol>
 */
final class ConversationVisibility {

    /** Residents still talk of a ticket that has ended: the bot asks for the last time four weeks after the repair. */
    private static final Duration AFTERMATH = Duration.ofDays(30);

    private static final Duration ANSWER_WINDOW = Duration.ofDays(1);

    /** Shorter words, such as 漏水, also occur in other reports. */
    private static final int MIN_WORDS_LENGTH = 4;

    private static final Pattern NUMBER = Pattern.compile("编号\\s*([0-9]{2,15})");

    private final TicketVisibility visibility;
    private final List<Ticket> tickets;
    private final List<Ticket> hidden;

    /** Creates the rule for the tickets that the resident reported or follows, and those that the messages refer to. */
    ConversationVisibility(TicketVisibility visibility, List<Ticket> tickets) {
        this.visibility = visibility;
        this.tickets = List.copyOf(tickets);
        this.hidden =
                tickets.stream().filter(ticket -> !visibility.mayWorkOn(ticket)).toList();
    }

    /** Returns the tickets that a message names. A resident's own number does not count, so it cannot uncover a message. */
    static Stream<TicketNumber> numbersIn(LinkedMessage message) {
        return message.author().equals("resident")
                ? Stream.empty()
                : NUMBER.matcher(message.text())
                        .results()
                        .flatMap(found -> TicketNumber.parse(found.group(1)).stream());
    }

    boolean hasHiddenTicket() {
        return !hidden.isEmpty();
    }

    /** Returns the ids of the visible messages of a conversation, which is given oldest first. */
    Set<Long> visibleAmong(List<LinkedMessage> messages) {
        List<Exchange> exchanges = exchanges(messages);
        decideOneByOne(exchanges);
        dialogs(exchanges).forEach(ConversationVisibility::decideTogether);
        Set<Long> visible = new HashSet<>();
        exchanges.stream()
                .filter(exchange -> exchange.visible)
                .forEach(exchange -> exchange.messages.forEach(message -> visible.add(message.id())));
        return visible;
    }

    /** A message with the bot's replies and reminders. */
    private static final class Exchange {

        final LinkedMessage first;
        final List<LinkedMessage> messages = new ArrayList<>();
        boolean hasTicket;
        boolean visible;

        Exchange(LinkedMessage first) {
            this.first = first;
        }

        /** The bot also asks about a voice message that it cannot read, but that one is handed to staff and may be a call for help. */
        boolean isUnfinished() {
            return first.leavesDialog()
                    && !(first.kind().equals("voice") && first.text().isEmpty());
        }

        boolean isBy(String author) {
            return first.author().equals(author);
        }
    }

    private static List<Exchange> exchanges(List<LinkedMessage> messages) {
        List<Exchange> exchanges = new ArrayList<>();
        Map<Long, Exchange> inbound = new HashMap<>();
        Exchange latest = null;
        for (LinkedMessage message : messages) {
            Exchange exchange = message.replyTo() != null
                    ? inbound.get(message.replyTo())
                    : message.author().equals("bot") ? latest : null;
            if (exchange == null) {
                exchange = new Exchange(message);
                exchanges.add(exchange);
            }
            exchange.messages.add(message);
            if (message.author().equals("resident")) {
                inbound.put(message.id(), exchange);
                latest = exchange;
            }
        }
        return exchanges;
    }

    private void decideOneByOne(List<Exchange> exchanges) {
        Instant answersUntil = Instant.MIN;
        for (Exchange exchange : exchanges) {
            List<Ticket> about = ticketsOf(exchange);
            exchange.hasTicket = !about.isEmpty();
            exchange.visible = exchange.hasTicket
                    ? about.stream().allMatch(visibility::mayWorkOn)
                    : isVisibleWithoutTicket(exchange, answersUntil);
            if (!exchange.visible) {
                answersUntil = exchange.hasTicket || exchange.isBy("staff") || inFirm() ? Instant.MIN : answersUntil;
            } else if (exchange.isBy("staff")) {
                answersUntil = inFirm() && !isOfFirm(exchange)
                        ? Instant.MIN
                        : exchange.first.at().plus(ANSWER_WINDOW);
            }
        }
    }

    private boolean isVisibleWithoutTicket(Exchange exchange, Instant answersUntil) {
        Instant at = exchange.first.at();
        boolean own = exchange.isBy("staff")
                && (Objects.equals(exchange.first.staff(), visibility.staff()) || isOfFirm(exchange));
        boolean answers = exchange.isBy("resident") && at.isBefore(answersUntil);
        // Once the bot has the conversation back, the resident no longer speaks to the firm's colleague.
        return own
                || (inFirm()
                        ? answers && (exchange.first.inTalk() || exchange.messages.size() == 1)
                        : answers || !mayConcernHiddenTicket(at));
    }

    private boolean isOfFirm(Exchange exchange) {
        Scope.Firm firm = visibility.scope().firm();
        StaffId author = exchange.first.staff();
        return firm != null && author != null && firm.people().contains(author);
    }

    private boolean inFirm() {
        return visibility.scope().firm() != null;
    }

    private List<Ticket> ticketsOf(Exchange exchange) {
        List<TicketNumber> named = exchange.messages.stream()
                .flatMap(ConversationVisibility::numbersIn)
                .toList();
        return tickets.stream()
                .filter(ticket -> named.contains(ticket.number())
                        || exchange.messages.stream()
                                .anyMatch(message -> Objects.equals(
                                        message.ticketId(), ticket.id().value()))
                        || gaveWordsToHidden(exchange.first, ticket))
                .toList();
    }

    /** One message can hold two reports, but is attached only to the first. */
    private boolean gaveWordsToHidden(LinkedMessage message, Ticket ticket) {
        return !visibility.mayWorkOn(ticket)
                && ticket.words().length() >= MIN_WORDS_LENGTH
                && !message.at().isAfter(ticket.openedAt())
                && message.text().contains(ticket.words());
    }

    private boolean mayConcernHiddenTicket(Instant at) {
        return hidden.stream()
                .anyMatch(ticket -> ticket.status().isOpen()
                        || at.isBefore(ticket.updatedAt().plus(AFTERMATH)));
    }

    private static List<List<Exchange>> dialogs(List<Exchange> exchanges) {
        List<List<Exchange>> dialogs = new ArrayList<>();
        for (Exchange exchange : exchanges) {
            if (exchange.first.continuesDialog() || exchange.first.leavesDialog()) {
                if (dialogs.isEmpty() || !exchange.first.continuesDialog()) {
                    dialogs.add(new ArrayList<>());
                }
                dialogs.get(dialogs.size() - 1).add(exchange);
            }
        }
        return dialogs;
    }

    /** Goes backwards, because only the answer to a question shows what the question was about. */
    private static void decideTogether(List<Exchange> dialog) {
        boolean hasTicket = dialog.stream().anyMatch(exchange -> exchange.hasTicket);
        boolean allowed = dialog.stream().allMatch(exchange -> !exchange.hasTicket || exchange.visible);
        boolean nextIsVisible = false;
        for (int i = dialog.size() - 1; i >= 0; i--) {
            Exchange exchange = dialog.get(i);
            if (!exchange.hasTicket) {
                exchange.visible = allowed && (exchange.isUnfinished() ? nextIsVisible : hasTicket || exchange.visible);
            }
            nextIsVisible = exchange.visible;
        }
    }
}
