package org.bandeng.ops.privacy;

import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.WrittenTexts;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.TicketDataStore;
import org.bandeng.ticket.TicketDataStore.NeighbourNote;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Erases what a resident has said on other people's tickets. The history does not say which follower wrote, but their messages do. */
@Component
@RequiredArgsConstructor
class FollowerNotes {

    private final TicketDataStore tickets;
    private final WrittenTexts messages;
    private final NotificationService notifications;

    /** Call it in a transaction, before any of the resident's messages change. */
    Mono<Void> erase(ResidentId resident) {
        return tickets.neighbourNotesAround(resident)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(
                        note -> isBy(resident, note).filter(theirs -> theirs).flatMap(theirs -> tickets.eraseNote(note)
                                .then(notifications.eraseQuotes(note.ticketId(), note.number(), note.note()))))
                .then();
    }

    /** Messages expire sooner than tickets. Then the words are those of the only follower, or of the one whose comment they are. */
    private Mono<Boolean> isBy(ResidentId resident, NeighbourNote note) {
        List<Long> followers = Stream.concat(Stream.of(resident.value()), note.others().stream())
                .toList();
        return messages.authorOf(note.note(), note.at(), followers)
                .map(resident::equals)
                .defaultIfEmpty(note.others().isEmpty() || note.commented());
    }
}
