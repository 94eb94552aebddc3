package org.bandeng.inbox;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.ValidationException;
import org.bandeng.media.MediaService;
import org.bandeng.ticket.CallerVisibility;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Limits the tickets and residents that a staff member may see to their area of the community. */
@Component
@RequiredArgsConstructor
public class AccessService {

    private final TicketViewers viewers;
    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final PhoneContacts contacts;
    private final CallerVisibility callers;
    private final MediaService media;
    private final Transcript transcript;
    private final ConversationAccess conversations;
    private final StaffWaits waits;

    /** Returns which tickets the user may see. */
    public Mono<TicketVisibility> visibilityOf(StaffUser user) {
        return viewers.visibilityOf(user.id(), user.role());
    }

    /** Returns whether the ticket exists and the user may see it. */
    public Mono<Boolean> canSeeTicket(StaffUser user, String number) {
        return visibilityOf(user)
                .flatMap(ticketVisibility -> Mono.justOrEmpty(TicketNumber.parse(number))
                        .flatMap(tickets::byNumber)
                        .map(ticketVisibility::covers))
                .defaultIfEmpty(false);
    }

    /**
     * Returns whether the user may see a resident. The resident must live in the user's area, or have reported or follow a
     * ticket that the user may see.
     */
    public Mono<Boolean> canSeeResident(StaffUser user, ResidentId resident) {
        return visibilityOf(user).flatMap(ticketVisibility -> isResidentVisible(ticketVisibility, resident));
    }

    /**
     * Returns whether the user may see a picture, voice message or video. Returns false for confidential media,
     * which only their own feature shows.
     */
    public Mono<Boolean> canSeeMedia(StaffUser user, long medium) {
        return media.ownerOf(medium)
                .filterWhen(owner -> transcript.isConfidential(owner, medium).map(confidential -> !confidential))
                .filterWhen(owner -> isAnonymousOffice(owner).map(anonymous -> !anonymous))
                .flatMap(owner -> visibilityOf(user).flatMap(visibility -> isMediumVisible(visibility, owner, medium)))
                .defaultIfEmpty(false);
    }

    /** A ticket's page shows all its pictures, also those of a repairer who lives elsewhere. */
    private Mono<Boolean> isMediumVisible(TicketVisibility visibility, ResidentId owner, long medium) {
        return transcript
                .messagesWith(owner, medium)
                .collectList()
                .flatMapIterable(messages -> messages)
                .concatMap(message -> message.ticketId() == null
                        ? isMessageVisible(visibility, owner, message.id())
                        : tickets.find(new TicketId(message.ticketId())).map(visibility::mayWorkOn))
                .reduce(Boolean::logicalOr)
                .switchIfEmpty(isResidentVisible(visibility, owner));
    }

    /** Returns whether the user may see a resident and this message of their conversation. */
    public Mono<Boolean> canSeeMessage(StaffUser user, ResidentId resident, long message) {
        return visibilityOf(user).flatMap(visibility -> isMessageVisible(visibility, resident, message));
    }

    Mono<Boolean> isMessageVisible(TicketVisibility visibility, ResidentId resident, long message) {
        return isResidentVisible(visibility, resident)
                .flatMap(visible -> visible ? conversations.mayRead(resident, message, visibility) : Mono.just(false));
    }

    /** Features keep their confidential pictures under an office without a name. */
    private Mono<Boolean> isAnonymousOffice(ResidentId owner) {
        return residents
                .find(owner)
                .filter(resident -> resident.openId().isOffice())
                .flatMap(office -> contacts.contact(owner))
                .map(contact -> contact.name().isEmpty())
                .defaultIfEmpty(false);
    }

    /** Returns whether a resident is visible under an already loaded visibility. */
    public Mono<Boolean> isResidentVisible(TicketVisibility ticketVisibility, ResidentId resident) {
        if (ticketVisibility.scope().isUnrestricted()) {
            return Mono.just(true);
        }
        return residents
                .find(resident)
                .flatMap(found ->
                        found.home() != null && ticketVisibility.scope().contains(found.home())
                                ? Mono.just(true)
                                : tickets.hasVisibleTicket(resident, ticketVisibility))
                .defaultIfEmpty(false);
    }

    /**
     * Fails with a {@link ValidationException} if the user works for a firm, and the resident waits for the community or talks with it. The
     * firm's reply would count as the community's answer, and take the resident out of its queue.
     */
    public Mono<Void> requireOwnConversation(StaffUser user, Resident resident) {
        return visibilityOf(user)
                .filter(any -> resident.isWithStaff())
                .mapNotNull(visibility -> visibility.scope().firm())
                .flatMap(firm -> waits.lastReplier(resident.id())
                        .filter(firm.people()::contains)
                        .switchIfEmpty(ValidationException.error("community-conversation")))
                .then();
    }

    public Mono<QueueRepository.Reader> reader(StaffUser user) {
        return visibilityOf(user).map(visibility -> new QueueRepository.Reader(visibility, visibility.seesResidents()));
    }

    /**
     * Returns whether the user may see and change a resident's phone number. Dispatchers may, and so may the assignees of the
     * resident's latest tickets.
     */
    public Mono<Boolean> mayCall(StaffUser user, ResidentId resident) {
        return user.isDispatcher()
                ? Mono.just(true)
                : visibilityOf(user)
                        .flatMap(visibility -> tickets.reportedBy(resident, 20).any(visibility::mayCall));
    }

    /** Returns whether the user may read a resident's whole contact card; see {@link CallerVisibility}. */
    public Mono<Boolean> canSeeCard(StaffUser user, ResidentId resident) {
        return visibilityOf(user).flatMap(visibility -> isCardVisible(visibility, resident));
    }

    /** Like {@link #canSeeCard}, under an already loaded visibility. */
    public Mono<Boolean> isCardVisible(TicketVisibility visibility, ResidentId resident) {
        return callers.isHidden(resident, visibility).map(hidden -> !hidden);
    }
}
