package org.bandeng.sample;

import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketTask;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.routing.RoutingRules;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Plays what staff do with a story's ticket. */
@Component
@RequiredArgsConstructor
class TicketSteps {
    private static final Duration WAIT_FOR_PARTS = Duration.ofDays(4);

    private final TicketService service;
    private final TicketRepository tickets;
    private final TicketRelations relations;
    private final TicketTaskService tasks;
    private final StaffRepository staff;
    private final StaffReplyService replies;
    private final RoutingRules rules;
    private final Clock clock;

    /** Returns the changed ticket; empty if the story has none, or its status forbids the step. */
    Mono<Ticket> play(Playback playback, Playback.Cursor cursor) {
        return Mono.justOrEmpty(cursor.ticket)
                .flatMap(known -> tickets.byNumber(known.number()))
                .flatMap(ticket -> staff.find(Objects.requireNonNullElse(ticket.assignee(), playback.admin))
                        .flatMap(assignee -> apply(cursor.step(), ticket, assignee, playback)))
                .doOnNext(ticket -> cursor.ticket = ticket)
                .onErrorComplete(IllegalTicketActionException.class);
    }

    private Mono<Ticket> apply(SampleStory.Step step, Ticket ticket, StaffMember assignee, Playback playback) {
        Actor actor = Actor.of(assignee);
        String text = step.text();
        TicketNumber number = ticket.number();
        return switch (step.action()) {
            case DISPATCH -> colleague(text, playback).flatMap(member -> dispatch(ticket, member, playback));
            case ACCEPT ->
                colleague(text, playback)
                        .delayUntil(member ->
                                member.id().equals(playback.admin) ? Mono.empty() : dispatch(ticket, member, playback))
                        .flatMap(member ->
                                service.change(number, TicketCommand.of(TicketAction.ACCEPT, Actor.of(member), "")));
            case START -> service.change(number, TicketCommand.of(TicketAction.START, actor, text));
            case NOTE -> service.change(number, TicketCommand.of(TicketAction.NOTE, actor, text));
            case PARTS ->
                service.change(
                        number,
                        TicketCommand.hold(
                                actor,
                                OnHold.Reason.PARTS,
                                OnHold.evening(
                                        playback.end().plus(WAIT_FOR_PARTS).toLocalDate(), clock.getZone()),
                                text));
            case FIXED ->
                addRequiredPhoto(ticket, assignee).then(service.change(number, TicketCommand.fixed(actor, text)));
            case EXPLAINED -> service.change(number, TicketCommand.explained(actor, text));
            case CALLED ->
                tasks.of(ticket.id())
                        .filter(TicketTask::isOpen)
                        .takeLast(1)
                        .next()
                        .flatMap(task -> tasks.finish(number, task.id(), text, playback.admin));
            case WITHDRAW ->
                service.change(number, TicketCommand.of(TicketAction.WITHDRAW, Actor.staff(playback.admin), text));
            case MERGE ->
                Flux.fromIterable(playback.ticketsOf(step.values()))
                        .next()
                        .flatMap(into -> relations.merge(number, ticket.version(), into.number(), playback.admin));
            default -> Mono.error(new IllegalArgumentException(step.action() + " is no step of a ticket"));
        };
    }

    /** The administrator stands for the office, and for a colleague who is not there. */
    private Mono<StaffMember> colleague(String name, Playback playback) {
        return staff.findActive()
                .filter(member -> member.name().equals(name))
                .takeLast(1)
                .next()
                .switchIfEmpty(staff.find(playback.admin));
    }

    private Mono<Ticket> dispatch(Ticket ticket, StaffMember member, Playback playback) {
        return member.id().equals(ticket.assignee())
                ? Mono.just(ticket)
                : service.change(
                        ticket.number(),
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(playback.admin), "")
                                .withAssignee(member.id()));
    }

    private Mono<Void> addRequiredPhoto(Ticket ticket, StaffMember assignee) {
        return rules.routing().photo().contains(ticket.category())
                ? Mono.fromCallable(new ClassPathResource("sample/photo.png")::getContentAsByteArray)
                        .subscribeOn(Schedulers.boundedElastic())
                        .flatMap(photo -> replies.sendPicture(
                                ticket.resident(),
                                assignee.id(),
                                photo,
                                ticket.id().value()))
                : Mono.empty();
    }
}
