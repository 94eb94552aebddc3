package org.bandeng.ops.privacy;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.state.LockedConversations;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Erases a resident on request. It does not leave that to the job, because the resident's next message would call the job off. */
@Service
@RequiredArgsConstructor
public class ErasureService {

    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final LockedConversations conversations;
    private final ErasureJob job;

    /**
     * Erases the resident's data and their dialog in progress. Fails with a {@link ValidationException} if there is nobody to erase,
     * if it is a colleague's WeChat, or while helpers need the conversation and the number for an emergency.
     */
    public Mono<Void> erase(ResidentId id) {
        return residents
                .find(id)
                .filter(resident -> !resident.isErased() && !resident.openId().isOffice())
                .switchIfEmpty(ValidationException.error("erase-nobody"))
                .flatMap(resident -> conversations.withoutMessage(
                        resident,
                        "erase-" + id.value(),
                        (locked, state) -> requireNoEmergency(locked.id())
                                .then(requireNoColleague(locked.id()))
                                .then(job.erase(locked.id()))
                                .thenReturn(StoredConversation.EMPTY)))
                .flatMap(done -> done ? Mono.empty() : ValidationException.error("erase-busy"));
    }

    /** Erasing would silently end their pushes about alarms. */
    private Mono<Void> requireNoColleague(ResidentId id) {
        return staff.findByResident(id).flatMap(colleague -> ValidationException.error("erase-staff"));
    }

    private Mono<Void> requireNoEmergency(ResidentId id) {
        return tickets.reportedOrFollowedBy(id, Integer.MAX_VALUE)
                .any(ticket -> ticket.urgent() && ticket.status().isOpen())
                .flatMap(open -> open ? ValidationException.error("erase-emergency") : Mono.empty());
    }
}
