package org.bandeng.api.rest;

import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.api.rest.TicketRequests.AssignRequest;
import org.bandeng.api.rest.TicketRequests.CommentRequest;
import org.bandeng.api.rest.TicketRequests.ResolveRequest;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.staff.ManualActions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Changes tickets for a caller, by the rules of the ticket's page. Call it in a transaction. */
@Service
@RequiredArgsConstructor
public class TicketChangeService {

    private final TicketService service;
    private final StaffRepository staff;
    private final PublishedDialogs dialogs;

    public Mono<Ticket> comment(Caller caller, Ticket ticket, CommentRequest request) {
        permit(caller, TicketAction.NOTE, ticket);
        String text = Fields.text("text", request.text(), ManualActions.MAX_NOTE_LENGTH);
        boolean toResidents = Boolean.TRUE.equals(request.toResidents());
        TicketCommand note = TicketCommand.of(
                TicketAction.NOTE, caller.actor(), toResidents ? Fields.forResidents("text", text) : text);
        return explained(service.change(ticket.number(), toResidents ? note : note.inPrivate()));
    }

    public Mono<Ticket> assign(Caller caller, Ticket ticket, AssignRequest request) {
        permit(caller, TicketAction.DISPATCH, ticket);
        Long id = request.assigneeId();
        Level level = Fields.choice("level", request.level(), Level.class);
        String note = Fields.optional("note", request.note(), ManualActions.MAX_NOTE_LENGTH);
        Fields.require(id != null || level != null, "assigneeId", "or \"level\" is required");
        Fields.require(
                !note.isEmpty() || !ManualActions.isTaken(ticket),
                "note",
                "must say why the ticket is taken from somebody who has accepted it");
        if (level != null && !routing().levels().containsKey(level)) {
            throw Fields.notOneOf(
                    "level",
                    routing().levels().keySet().stream().map(Level::code).toList());
        }
        return assignee(id).flatMap(found -> {
            StaffId assignee = found.orElse(null);
            if (ManualActions.repeatsAssignment(ticket, assignee, level)) {
                throw ApiException.conflict("same-assignment", "The ticket is assigned like this already.");
            }
            TicketCommand command = TicketCommand.of(TicketAction.DISPATCH, caller.actor(), note)
                    .withAssignee(assignee)
                    .withLevel(level);
            return explained(service.change(ticket.number(), version(ticket, request.version()), command));
        });
    }

    /** Resolves a ticket, and accepts it first if nobody has. */
    public Mono<Ticket> resolve(Caller caller, Ticket ticket, ResolveRequest request) {
        permit(caller, TicketAction.RESOLVE, ticket);
        TicketCommand command = resolution(caller.actor(), request);
        TicketCommand accept =
                TicketCommand.of(TicketAction.ACCEPT, caller.actor(), "").inPrivate();
        return explained(Mono.just(version(ticket, request.version()))
                .flatMap(version -> ticket.allows(TicketAction.ACCEPT)
                        ? service.change(ticket.number(), version, accept).map(Ticket::version)
                        : Mono.just(version))
                .flatMap(version -> service.change(ticket.number(), version, command)));
    }

    private TicketCommand resolution(Actor actor, ResolveRequest request) {
        String note = Fields.forResidents("note", Fields.text("note", request.note(), ManualActions.MAX_NOTE_LENGTH));
        String reason = Objects.requireNonNullElse(request.reason(), "");
        if (request.outcome() == null || request.outcome().equals(Resolution.FIXED.code())) {
            Fields.require(reason.isEmpty(), "reason", "belongs to the outcome explained");
            return TicketCommand.fixed(actor, note);
        }
        Fields.require(request.outcome().equals(Resolution.EXPLAINED.code()), "outcome", "must be fixed or explained");
        if (routing().reasons().isEmpty()) {
            Fields.require(reason.isEmpty(), "reason", "must be left out, because the office has listed no reasons");
            return TicketCommand.explained(actor, note);
        }
        if (!routing().reasons().contains(reason)) {
            throw Fields.notOneOf("reason", routing().reasons());
        }
        return TicketCommand.explained(actor, reason + "。" + note);
    }

    private Mono<Optional<StaffId>> assignee(@Nullable Long id) {
        return id == null
                ? Mono.just(Optional.empty())
                : staff.findActive()
                        .map(StaffMember::id)
                        .filter(each -> each.value() == id)
                        .next()
                        .map(Optional::of)
                        .switchIfEmpty(Mono.error(
                                () -> ApiException.invalid("assigneeId", "must be an id from /api/v1/staff")));
    }

    private static void permit(Caller caller, TicketAction action, Ticket ticket) {
        caller.require(StaffMember.Role.HANDLER);
        if (!ManualActions.isPermitted(caller.visibility().role(), caller.account(), action, ticket)) {
            throw ApiException.forbidden("A handler may do this only with a ticket that is assigned to them.");
        }
    }

    /** Without the caller's version, the one that the checks have seen must still be current. */
    private static int version(Ticket ticket, @Nullable Integer seen) {
        return seen == null ? ticket.version() : seen;
    }

    private static Mono<Ticket> explained(Mono<Ticket> change) {
        return change.onErrorMap(ValidationException.class, refusal -> {
            if (refusal instanceof IllegalTicketActionException illegal) {
                return ApiException.conflict(
                        "wrong-status",
                        "This is not possible while the ticket is %s."
                                .formatted(illegal.status().code()));
            }
            return switch (refusal.code()) {
                case "changed" -> ApiException.conflict("changed", "The ticket has changed meanwhile. Read it again.");
                case "photo" ->
                    ApiException.conflict(
                            "photo-missing",
                            "This category needs a photo of the work. Send one on the ticket's page or in WeChat.");
                case "assignee" ->
                    ApiException.invalid(
                            "assigneeId",
                            "names somebody who cannot work on tickets, such as a viewer; /api/v1/staff lists who can");
                case "tasks" ->
                    ApiException.conflict("tasks-open", "The ticket has open subtasks. Finish them on its page.");
                default -> ApiException.conflict(refusal.code(), String.valueOf(refusal.getMessage()));
            };
        });
    }

    private Routing routing() {
        return dialogs.release().config(Routing.class);
    }
}
