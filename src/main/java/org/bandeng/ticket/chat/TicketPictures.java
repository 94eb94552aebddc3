package org.bandeng.ticket.chat;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.ticket.ResolutionPhotos;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds photos of the finished work in the conversations. */
@Component
@RequiredArgsConstructor
class TicketPictures implements ResolutionPhotos {

    private final Attachments attachments;
    private final TicketRepository tickets;
    private final StaffRepository staff;

    /** Counts pictures that staff sent to the resident or sent in from their own WeChat, since the ticket was last accepted. */
    @Override
    public Mono<Boolean> hasPhoto(Ticket ticket) {
        return tickets.history(ticket)
                .filter(event -> event.action() == TicketAction.ACCEPT)
                .takeLast(1)
                .concatMap(accepted -> attachments
                        .pictureSources(ticket.id().value())
                        .filter(picture -> !picture.at().isBefore(accepted.at())))
                .collectList()
                .flatMapIterable(pictures -> pictures)
                .filterWhen(this::isFromStaff)
                .hasElements();
    }

    private Mono<Boolean> isFromStaff(Attachments.PictureSource picture) {
        return picture.author().equals("resident")
                ? staff.all().any(member -> picture.resident().equals(member.weChat()))
                : Mono.just(picture.author().equals("staff"));
    }
}
