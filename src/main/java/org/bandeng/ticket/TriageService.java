package org.bandeng.ticket;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.emergency.CardAdvice;
import org.bandeng.conversation.emergency.EmergencyCards;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Reads an emergency from all that its reporter has written since. The result is not stored, so it holds without Redis, for every way
 * into a ticket, and for the tickets of earlier releases.
 */
@Service
@RequiredArgsConstructor
public class TriageService {

    /** Bounds the work for an emergency that stays open for weeks. */
    private static final int MAX_MESSAGES = 200;

    /** Every turn and page view reads the same messages again. The keys hold residents' words, so they expire soon. */
    private final Cache<Step, Triage> steps = Caffeine.newBuilder()
            .maximumSize(2_000)
            .expireAfterAccess(Duration.ofMinutes(20))
            .build();

    private final TicketRepository tickets;
    private final Transcript messages;
    private final PublishedDialogs dialogs;
    private final PlaceRepository places;

    /** What the reporter's page shows of an open emergency. */
    public record Card(String standingLine, String call, boolean staffOnly) {}

    /** Returns empty for a ticket that is no open emergency. */
    public Mono<Triage> of(TicketNumber number) {
        return openAlarm(number).flatMap(this::read);
    }

    private Mono<Ticket> openAlarm(TicketNumber number) {
        return tickets.byNumber(number)
                .filter(ticket -> ticket.urgent() && ticket.status().isOpen());
    }

    /** Reads only the ticket's own text, which already has the message of a turn that is still running. */
    public Mono<Triage> readSummary(Ticket alarm) {
        return read(Flux.fromArray(alarm.summary().split("；", MAX_MESSAGES)));
    }

    public Mono<Triage> read(Ticket alarm) {
        return read(alarm, "");
    }

    private Mono<Triage> read(Ticket alarm, String latestWords) {
        return messages.textsSince(alarm.resident(), alarm.openedAt(), MAX_MESSAGES)
                .startWith(alarm.words())
                .concatWithValues(latestWords)
                .as(this::read);
    }

    private Mono<Triage> read(Flux<String> written) {
        return written.collectList()
                .zipWhen(
                        texts -> places.directory(),
                        (texts, directory) -> texts.stream()
                                .map(new PlaceReader(directory)::withoutNames)
                                .toList())
                // The classifiers must not hold up the database's thread.
                .publishOn(Schedulers.boundedElastic())
                .map(this::classify);
    }

    /** Returns empty for a ticket that is no open emergency. */
    public Mono<Card> cardOf(TicketNumber number) {
        DialogRelease release = dialogs.release();
        return openAlarm(number)
                .flatMap(alarm -> read(alarm)
                        .flatMap(triage -> isStaffOnly(alarm, triage)
                                .map(staffOnly -> new Card(
                                        CardAdvice.standingLine(release, triage),
                                        CardAdvice.numberToCall(release, triage),
                                        staffOnly))));
    }

    /** Returns whether the reporter may lower or withdraw a ticket with these words. */
    Mono<Boolean> allowsLowering(Ticket ticket, String words) {
        return ticket.urgent()
                ? openAlarm(ticket.number())
                        .flatMap(alarm -> read(alarm, words).flatMap(triage -> isStaffOnly(alarm, triage)))
                        .map(staffOnly -> !staffOnly)
                        .defaultIfEmpty(true)
                : Mono.just(true);
    }

    /** Returns whether only staff may lower an alarm. Its reporter cannot speak for its followers, or for an emergency that was merged into it. */
    public Mono<Boolean> isStaffOnly(Ticket alarm, Triage triage) {
        return EmergencyCards.of(dialogs.release()).isStaffOnly(triage)
                ? Mono.just(true)
                : tickets.followersOf(alarm.id())
                        .hasElements()
                        .flatMap(followed -> followed
                                ? Mono.just(true)
                                : tickets.duplicatesOf(alarm).any(Ticket::urgent));
    }

    private Triage classify(List<String> texts) {
        Triage triage = Triage.NONE;
        for (String words : texts) {
            triage = steps.get(new Step(triage, words), Step::after);
        }
        return triage;
    }

    private record Step(Triage before, String words) {
        Triage after() {
            return before.after(MessageText.normalize(words), new TextAnalyses());
        }
    }
}
