package org.bandeng.ops.privacy;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.WrittenTexts;
import org.bandeng.notification.NoticeHistory;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.TicketDataStore;
import org.bandeng.ticket.TicketDataStore.NeighbourNote;
import org.bandeng.ticket.TicketDataStore.RelayedNote;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Erases what a resident has said on other people's tickets. The history does not say which follower, volunteer or car owner wrote, but their messages do. */
@Component
@RequiredArgsConstructor
class FollowerNotes {

    /** The notice that asks an owner to move their car. */
    private static final String MOVE_CAR = "move-car";

    /** The bot takes an owner's answer for this long. */
    private static final Duration ANSWERED_WITHIN = Duration.ofDays(1);

    private final TicketDataStore tickets;
    private final NoticeHistory notices;
    private final WrittenTexts messages;
    private final NotificationService notifications;

    /** Call it in a transaction, before any of the resident's messages change. */
    Mono<Void> erase(ResidentId resident) {
        return eraseAsFollower(resident).then(eraseRelayed(resident));
    }

    private Mono<Void> eraseAsFollower(ResidentId resident) {
        return tickets.neighbourNotesAround(resident)
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(note -> isBy(resident, note)
                        .filter(theirs -> theirs)
                        .flatMap(theirs -> eraseNote(note.id(), note.ticketId(), note.number(), note.note())))
                .then();
    }

    private Mono<Void> eraseRelayed(ResidentId resident) {
        return notices.timesOf(MOVE_CAR, resident)
                .collectList()
                .flatMapMany(asked -> tickets.relayedNotesAround(resident, asked, ANSWERED_WITHIN))
                .collectList()
                .flatMapIterable(all -> all)
                .concatMap(note -> isBy(resident, note)
                        .filter(theirs -> theirs)
                        .flatMap(theirs -> eraseNote(note.id(), note.ticketId(), note.number(), note.note())))
                .then();
    }

    private Mono<Void> eraseNote(long event, long ticketId, long number, String note) {
        return tickets.eraseNote(event).then(notifications.eraseQuotes(ticketId, number, event, note));
    }

    /** An owner's note repeats the end of the plate from the request. Once the messages have expired, only a volunteer's name is left. */
    private Mono<Boolean> isBy(ResidentId resident, RelayedNote note) {
        return notices.recipientsOf(MOVE_CAR, note.note(), note.at().minus(ANSWERED_WITHIN), note.at())
                .concatWith(Flux.fromIterable(note.volunteers()))
                .collectList()
                .flatMap(asked -> messages.authorOf(note.note(), note.at(), asked))
                .map(resident::equals)
                .defaultIfEmpty(note.named());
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
