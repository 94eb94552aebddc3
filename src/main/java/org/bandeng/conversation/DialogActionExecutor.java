package org.bandeng.conversation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.CommunityProperties;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Residents;
import org.bandeng.community.StaffAccounts;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.issue.SimilarTickets;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.survey.Surveys;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.Tickets;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out what dialogs want done; whatever changes something, in the turn's transaction. */
@Component
class DialogActionExecutor {

    private static final int TICKETS_SHOWN = 8;

    private final TicketService desk;
    private final Tickets tickets;
    private final SimilarTickets similarTickets;
    private final Surveys surveys;
    private final Residents residents;
    private final Transcript transcript;
    private final OutboxRelay relay;
    private final CommunityProperties community;
    private final StaffAccounts staff;
    private final AssigneeCommands assigneeCommands;
    private final TicketFormatter words;

    DialogActionExecutor(
            TicketService desk,
            Tickets tickets,
            SimilarTickets similarTickets,
            Surveys surveys,
            Residents residents,
            Transcript transcript,
            OutboxRelay relay,
            CommunityProperties community,
            StaffAccounts staff,
            AssigneeCommands assigneeCommands,
            TicketFormatter words) {
        this.desk = desk;
        this.tickets = tickets;
        this.similarTickets = similarTickets;
        this.surveys = surveys;
        this.residents = residents;
        this.transcript = transcript;
        this.relay = relay;
        this.community = community;
        this.staff = staff;
        this.assigneeCommands = assigneeCommands;
        this.words = words;
    }

    /** Carries an effect out; returns what the dialog may use from then on. */
    Mono<Input.Outcome> carryOut(DialogAction dialogAction, MessageContext messageContext) {
        return changesNothing(dialogAction)
                ? outcome(dialogAction, messageContext)
                : messageContext.change(() -> outcome(dialogAction, messageContext));
    }

    /** A search for similar reports would change nothing, either, but a ticket nearly always follows it. */
    private static boolean changesNothing(DialogAction dialogAction) {
        return dialogAction instanceof DialogAction.FindTickets
                || dialogAction instanceof DialogAction.FindTicket
                || dialogAction instanceof DialogAction.FindAnswer;
    }

    private Mono<Input.Outcome> outcome(DialogAction dialogAction, MessageContext messageContext) {
        if (dialogAction instanceof DialogAction.FindTickets) {
            return find(messageContext);
        }
        if (dialogAction instanceof DialogAction.Work work) {
            return assigneeCommands.carryOut(work, messageContext);
        }

        return values(dialogAction, messageContext).map(Input.Outcome::of);
    }

    private Mono<Map<String, String>> values(DialogAction dialogAction, MessageContext messageContext) {
        if (dialogAction instanceof DialogAction.OpenTicket open) {
            return open(open, messageContext);
        }
        if (dialogAction instanceof DialogAction.FindTicket one) {
            return own(one.ticket(), messageContext)
                    .map(ticket -> facts(ticket, messageContext))
                    .defaultIfEmpty(Map.of());
        }
        if (dialogAction instanceof DialogAction.FindSimilar similar) {
            return similar(similar, messageContext);
        }
        if (dialogAction instanceof DialogAction.Join join) {
            return join(join, messageContext);
        }
        if (dialogAction instanceof DialogAction.AddToTicket add) {
            return noted(add.ticket(), TicketAction.ADD, add.note(), messageContext);
        }
        if (dialogAction instanceof DialogAction.LocateTicket locate) {
            return locate(locate, messageContext).thenReturn(Map.of());
        }
        if (dialogAction instanceof DialogAction.Urge urge) {
            return noted(urge.ticket(), TicketAction.URGE, urge.note(), messageContext);
        }
        if (dialogAction instanceof DialogAction.Withdraw withdraw) {
            return withdraw(withdraw, messageContext);
        }
        if (dialogAction instanceof DialogAction.Reopen reopen) {
            return noted(reopen.ticket(), TicketAction.REOPEN, reopen.note(), messageContext);
        }
        if (dialogAction instanceof DialogAction.Rate rate) {
            return rate(rate, messageContext);
        }
        if (dialogAction instanceof DialogAction.Remark remark) {
            return remark(remark, messageContext).thenReturn(Map.of());
        }
        if (dialogAction instanceof DialogAction.FindAnswer find) {
            return Mono.just(answer(find, messageContext));
        }
        return forResident(dialogAction, messageContext).thenReturn(Map.of());
    }

    private Mono<Void> forResident(DialogAction dialogAction, MessageContext messageContext) {
        if (dialogAction instanceof DialogAction.HandOver) {
            return residents.handOver(messageContext.resident().id()).then();
        }
        if (dialogAction instanceof DialogAction.HandBack) {
            return residents.handBack(messageContext.resident().id()).then();
        }
        if (dialogAction instanceof DialogAction.BindHome bind) {
            return bindHome(bind, messageContext);
        }
        return Mono.error(new IllegalStateException("Nobody carries out " + dialogAction));
    }

    private Mono<Map<String, String>> open(DialogAction.OpenTicket open, MessageContext messageContext) {
        Optional<Place> place = place(open.place(), messageContext);
        NewTicket ticket = new NewTicket(
                messageContext.resident().id(),
                open.category(),
                open.title(),
                open.summary().strip(),
                open.words().strip(),
                place.map(Place::id).orElse(null),
                open.placeText(),
                open.urgent());
        return reporter(messageContext)
                .flatMap(actor -> desk.open(ticket, actor))
                .flatMap(opened -> attach(opened, messageContext)
                        .then(Mono.defer(() -> open.urgent() ? reachesStaff(opened) : Mono.just(false)))
                        .map(told -> with(facts(opened, messageContext), "ticket.told", String.valueOf(told))));
    }

    /** A notification that waits until the steward writes again has called nobody. */
    private Mono<Boolean> reachesStaff(Ticket ticket) {
        return transcript
                .notificationsToStaff(ticket.id())
                .concatMap(each -> relay.canReach(each.getKey(), each.getValue()))
                .reduce(false, Boolean::logicalOr);
    }

    /** Whoever looks after the community reports what they see on patrol the same way. */
    private Mono<Actor> reporter(MessageContext messageContext) {
        return staff.inWeChat(messageContext.resident().id())
                .map(member -> Actor.steward(member.id()))
                .defaultIfEmpty(Actor.RESIDENT);
    }

    private static Optional<Place> place(String id, MessageContext messageContext) {
        return id.isEmpty() ? Optional.empty() : messageContext.directory().place(new PlaceId(Long.parseLong(id)));
    }

    private Mono<Void> attach(Ticket ticket, MessageContext messageContext) {
        return transcript.attach(messageContext.resident().id(), messageContext.messageId(), ticket.id());
    }

    /** What scripts may say of a ticket. */
    Map<String, String> facts(Ticket ticket, MessageContext messageContext) {
        return words.known(
                seen(ticket, messageContext), messageContext.release().notices());
    }

    private Mono<Map<String, String>> similar(DialogAction.FindSimilar similar, MessageContext messageContext) {
        return Mono.justOrEmpty(place(similar.place(), messageContext))
                .flatMap(place -> similarTickets.find(
                        messageContext.resident().id(),
                        similar.category(),
                        place,
                        messageContext.directory(),
                        similar.words()))
                .map(ticket -> Map.of(
                        "similar.number",
                        ticket.number().toString(),
                        "similar.line",
                        // Where, but not at whose door: the room is the neighbour's.
                        words.line(
                                ticket,
                                placeOf(ticket, messageContext)
                                        .map(Place::fullName)
                                        .orElse(""),
                                messageContext.release().notices())))
                .defaultIfEmpty(Map.of("similar.number", "", "similar.line", ""));
    }

    private Mono<Map<String, String>> join(DialogAction.Join join, MessageContext messageContext) {
        return Mono.justOrEmpty(TicketNumber.parse(join.ticket()))
                .flatMap(number -> desk.join(number, messageContext.resident().id(), join.note()))
                .flatMap(ticket -> attach(ticket, messageContext).thenReturn(facts(ticket, messageContext)))
                .defaultIfEmpty(Map.of());
    }

    /** A ticket that the resident reported or follows. */
    Mono<Ticket> own(String number, MessageContext messageContext) {
        return Mono.justOrEmpty(TicketNumber.parse(number))
                .flatMap(tickets::numbered)
                .flatMap(this::goingOn)
                .filterWhen(ticket ->
                        tickets.concerns(ticket, messageContext.resident().id()));
    }

    /** The ticket that goes on for one that was merged into it. */
    private Mono<Ticket> goingOn(Ticket ticket) {
        TicketId into = ticket.mergedInto();
        return into == null ? Mono.just(ticket) : tickets.find(into).flatMap(this::goingOn);
    }

    /** Notes something in a ticket's history; what the ticket no longer takes still stands in the conversation. */
    private Mono<Map<String, String>> noted(
            String number, TicketAction action, String note, MessageContext messageContext) {
        return own(number, messageContext)
                .flatMap(ticket -> attach(ticket, messageContext)
                        .then(Mono.defer(
                                () -> desk.change(ticket.number(), command(ticket, action, note, messageContext))))
                        .map(changed -> with(facts(changed, messageContext), "reopened", "true"))
                        .onErrorResume(
                                IllegalTicketActionException.class,
                                moved -> Mono.just(with(facts(ticket, messageContext), "reopened", "false"))))
                .defaultIfEmpty(Map.of("reopened", "false"));
    }

    /** Only who reported it takes it back; a neighbour who follows it does not. */
    private Mono<Map<String, String>> withdraw(DialogAction.Withdraw withdraw, MessageContext messageContext) {
        return own(withdraw.ticket(), messageContext)
                .filter(ticket ->
                        ticket.resident().equals(messageContext.resident().id()))
                .flatMap(ticket -> attach(ticket, messageContext)
                        .then(desk.change(
                                ticket.number(),
                                TicketCommand.of(TicketAction.WITHDRAW, Actor.RESIDENT, withdraw.note())))
                        .map(changed -> with(facts(changed, messageContext), "withdrawn", "true"))
                        .onErrorResume(
                                IllegalTicketActionException.class,
                                over -> Mono.just(with(facts(ticket, messageContext), "withdrawn", "false"))))
                .defaultIfEmpty(Map.of("withdrawn", "false"));
    }

    private Mono<Ticket> locate(DialogAction.LocateTicket locate, MessageContext messageContext) {
        Optional<Place> place = place(locate.place(), messageContext);
        return own(locate.ticket(), messageContext)
                .flatMap(ticket ->
                        desk.locate(ticket.number(), place.map(Place::id).orElse(null), locate.placeText()));
    }

    private static TicketCommand command(
            Ticket ticket, TicketAction action, String note, MessageContext messageContext) {
        boolean reporter = ticket.resident().equals(messageContext.resident().id());
        return TicketCommand.of(action, reporter ? Actor.RESIDENT : Actor.NEIGHBOUR, note)
                .because(action == TicketAction.REOPEN ? ChangeReason.NOT_FIXED : null);
    }

    private static Map<String, String> with(Map<String, String> facts, String name, String value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(name, value);
        return more;
    }

    /** A home that is no place of the directory is no use. */
    private Mono<Void> bindHome(DialogAction.BindHome bind, MessageContext messageContext) {
        return Mono.justOrEmpty(place(bind.place(), messageContext))
                .flatMap(place -> residents.livesAt(
                        messageContext.resident().id(), place.id(), roomIn(bind.placeText(), place.fullName())));
    }

    private static String roomIn(String placeText, String placeName) {
        return placeText.startsWith(placeName)
                ? placeText.substring(placeName.length()).strip()
                : "";
    }

    private Mono<Input.Outcome> find(MessageContext messageContext) {
        return tickets.concerning(messageContext.resident().id(), TICKETS_SHOWN)
                .map(ticket -> seen(ticket, messageContext))
                .collectList()
                .map(found -> outcome(found, messageContext.release().notices()));
    }

    private Input.Outcome outcome(List<Ticket> found, NotificationTexts notificationTexts) {
        List<Candidate> offered = words.listed(found, notificationTexts);
        long open = found.stream().filter(ticket -> ticket.status().isOpen()).count();
        Map<String, String> values = Map.of(
                "tickets.count", String.valueOf(found.size()),
                "tickets.open", String.valueOf(open),
                "tickets",
                        String.join("\n", offered.stream().map(Candidate::name).toList()));
        return new Input.Outcome(values, offered);
    }

    /** Who follows a neighbour's ticket is told where, but not at whose door: the room is the neighbour's. */
    private static Ticket seen(Ticket ticket, MessageContext messageContext) {
        return ticket.resident().equals(messageContext.resident().id())
                ? ticket
                : ticket.toldAs(
                        placeOf(ticket, messageContext).map(Place::fullName).orElse(""));
    }

    private static Optional<Place> placeOf(Ticket ticket, MessageContext messageContext) {
        return Optional.ofNullable(ticket.place()).flatMap(messageContext.directory()::place);
    }

    private Mono<Map<String, String>> rate(DialogAction.Rate rate, MessageContext messageContext) {
        return Mono.justOrEmpty(TicketNumber.parse(rate.ticket()))
                .flatMap(number -> surveys.rate(messageContext.resident().id(), number, rate.score()))
                .defaultIfEmpty(new Surveys.Rated(false, false))
                .flatMap(rated -> {
                    Map<String, String> known =
                            Map.of("low", String.valueOf(rated.low()), "reopened", String.valueOf(rated.reopened()));
                    return rated.low()
                            ? residents.handOver(messageContext.resident().id()).thenReturn(known)
                            : Mono.just(known);
                });
    }

    private Mono<Void> remark(DialogAction.Remark remark, MessageContext messageContext) {
        return remark.words().isEmpty()
                ? Mono.empty()
                : Mono.justOrEmpty(TicketNumber.parse(remark.ticket()))
                        .flatMap(number ->
                                surveys.remark(messageContext.resident().id(), number, remark.words()));
    }

    private Map<String, String> answer(DialogAction.FindAnswer find, MessageContext messageContext) {
        return messageContext
                .release()
                .answer(find.question(), messageContext.facts(community.name()))
                .map(entry -> Map.of("answer", entry.answer(), "answer.source", entry.source()))
                .orElse(Map.of("answer", "", "answer.source", ""));
    }
}
