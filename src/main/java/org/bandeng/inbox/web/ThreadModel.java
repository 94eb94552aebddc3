package org.bandeng.inbox.web;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.Resident;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.state.OpenDialogs;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.ConversationAccess;
import org.bandeng.inbox.NoteRepository;
import org.bandeng.inbox.PassageSuggestions;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.notification.HomeVisitTasks;
import org.bandeng.notification.MessageQuota;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adds a resident's messages and notes to a page's model, with what is shown among them. */
@Component
@RequiredArgsConstructor
class ThreadModel {

    private static final int LINES = 200;
    private static final int TICKETS = 20;

    private final TicketRepository tickets;
    private final AccessService access;
    private final ConversationAccess conversations;
    private final Transcript transcript;
    private final StaffReplyService replies;
    private final MessageQuota messageQuota;
    private final OpenDialogs openDialogs;
    private final Times times;
    private final NoteRepository notes;
    private final RegisterLookup register;
    private final RegisterOffers registerOffers;
    private final HomeVisitTasks homeVisits;
    private final InterpretationViews interpretations;
    private final PassageSuggestions suggestions;
    private final ContactCards cards;
    private final QueueRepository queue;

    /**
     * Adds the messages and notes to the model. A colleague's work notifications are shown only to users who may see all
     * tickets.
     */
    Mono<Resident> populate(StaffUser user, Resident resident, Model model) {
        model.addAttribute("resident", resident)
                .addAttribute(
                        "reach",
                        messageQuota.statusOf(resident.id()).map(quota -> QuotaView.of(resident, quota, times)))
                .addAttribute("routeOpen", replies.canReplyNow(resident.id()));
        return access.visibilityOf(user)
                .flatMap(visibility -> conversations
                        .partOf(resident.id(), visibility)
                        .flatMap(part -> addPart(user, visibility, resident, part, model)))
                .thenReturn(resident);
    }

    private Mono<Void> addPart(
            StaffUser user, TicketVisibility visibility, Resident resident, ConversationAccess.Part part, Model model) {
        boolean everywhere = visibility.scope().isUnrestricted();
        model.addAttribute("scoped", !everywhere)
                .addAttribute(
                        "queued",
                        queue.conversationsOf(new QueueRepository.Reader(visibility, true), List.of(resident.id()))
                                .next())
                .addAttribute("home", register.homeOf(resident, visibility))
                .addAttribute(
                        "tickets", tickets.reportedBy(resident.id(), TICKETS).filter(visibility::covers))
                .addAttribute(
                        "homeVisits",
                        homeVisits
                                .findOpen(resident.id())
                                .filter(task -> part.messages().test(task.messageId())))
                // An unfinished report has no place yet, and so is in no scope.
                .addAttribute(
                        "underWay",
                        everywhere && !resident.openId().isCaller()
                                ? openDialogs.findByResident(resident.openId())
                                : List.of());
        return transcript
                .latestMessages(resident.id(), everywhere, LINES)
                .filter(line -> part.messages().test(line.id()))
                .collectList()
                .doOnNext(lines -> model.addAttribute("card", cards.of(user, resident, lines))
                        .addAttribute(
                                "lastMessageId",
                                lines.isEmpty()
                                        ? 0
                                        : lines.get(lines.size() - 1).id())
                        .addAttribute("registerOffer", registerOffers.find(resident, visibility, lines))
                        .addAttribute("suggestedPassages", suggestions(resident, visibility, lines, model))
                        .addAttribute("understood", interpretations.of(user, visibility, resident.id(), lines))
                        .addAttribute(
                                "items",
                                notes.of(resident.id(), visibility, part.notes())
                                        .collectList()
                                        .map(written -> ThreadItem.of(
                                                lines.stream()
                                                        .map(line -> ThreadLine.of(line, times))
                                                        .toList(),
                                                written))))
                .then();
    }

    /** A ticket's page shows the passages for that ticket only. */
    private Flux<PassageSuggestions.Suggestion> suggestions(
            Resident resident, TicketVisibility visibility, List<Transcript.Line> lines, Model model) {
        String beside = Objects.toString(model.getAttribute("beside"), "");
        Instant since = Objects.requireNonNullElse(resident.withStaffSince(), Instant.MAX);
        return suggestions.forConversation(
                tickets.reportedBy(resident.id(), TICKETS)
                        .filter(ticket -> ticket.status().isOpen() && visibility.mayWorkOn(ticket))
                        .filter(ticket -> beside.isEmpty()
                                || beside.equals(ticket.number().toString())),
                Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1)
                        .map(lines::get)
                        .takeWhile(line -> !line.at().isBefore(since) && line.staff() == null)
                        .filter(Transcript.Line::inbound)
                        .map(Transcript.Line::text)
                        .toList(),
                resident.home());
    }
}
