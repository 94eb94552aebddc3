package org.bandeng.legacy;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.volunteer.VolunteerRepository;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes 请能人 1013 修家电 明天上午方便吗 from staff: asks the volunteers with that skill for the ticket. */
@Component
@RequiredArgsConstructor
public class VolunteerCallCommand implements ChatFeature {

    static final String NAME = "volunteer-call";

    /** Only one can take the ticket. Repeating the command asks the next ones. */
    private static final int MOST_ASKED = 3;

    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final TicketRepository tickets;
    private final VolunteerRepository volunteers;
    private final VolunteerService service;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(NAME, this::call));
    }

    private Mono<Notice> call(ChatCommand.Arguments arguments, MessageContext context) {
        return staff.findByResident(context.sender())
                .flatMap(member -> scopes.of(member.id())
                        .flatMap(scope -> Mono.justOrEmpty(TicketNumber.parse(String.valueOf(arguments.number())))
                                .flatMap(tickets::byNumber)
                                .filter(new TicketVisibility(member.id(), member.role(), scope)::mayWorkOn)
                                .filter(ticket -> ticket.status().isOpen() && !ticket.urgent())
                                .flatMap(ticket -> ask(ticket, scope, arguments.words()))
                                .defaultIfEmpty(Notice.of("volunteers-refused"))))
                .map(reply -> reply.with("number", arguments.number()));
    }

    private Mono<Notice> ask(Ticket ticket, Scope scope, String words) {
        String[] parts = words.split("[\\s\\u3000,，]+", 2);
        return ask(ticket, scope, parts[0], parts.length > 1 ? parts[1] : "")
                .map(count -> Notice.of("volunteers-asked").with("count", count).with("text", parts[0]))
                .defaultIfEmpty(Notice.of("volunteers-none").with("text", parts[0]));
    }

    /** Asks the next volunteers with a skill and returns how many; empty if nobody is left. */
    public Mono<Integer> ask(Ticket ticket, Scope scope, String skill, String note) {
        return volunteers
                .confirmed(scope)
                .filter(volunteer -> !skill.isEmpty() && volunteer.skills().contains(skill))
                .filterWhen(volunteer -> volunteers
                        .assignmentsOf(ticket.number())
                        .all(asked -> !asked.residentId().equals(volunteer.residentId())))
                .take(MOST_ASKED)
                .collectList()
                .filter(chosen -> !chosen.isEmpty())
                .delayUntil(chosen -> service.ask(ticket, chosen, note))
                .map(List::size);
    }
}
