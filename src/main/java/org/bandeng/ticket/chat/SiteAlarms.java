package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentRepository;
import org.bandeng.data.Sql;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.danger.HazardWords;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Opens an emergency for a danger that a repairer or an outside party types on a job's page. It is a ticket of its own, because the job
 * may end with the same form, and its reporter must not read internal words.
 */
@Service
@RequiredArgsConstructor
public class SiteAlarms {

    private static final Set<String> REPAIRABLE = Set.of("electric", "gas", "water");

    private final FormDangers dangers;
    private final TicketService tickets;
    private final ResidentRepository residents;
    private final PhoneContacts contacts;
    private final PlaceRepository places;
    private final PublishedDialogs dialogs;
    private final ChangeFeed live;
    private final Sql sql;
    private final TransactionalOperator transaction;

    /** A card, and the number of its emergency. That is null if the danger seems to have been repaired. */
    public record Alarm(@Nullable TicketNumber number, FormDangers.Danger danger) {}

    /**
     * Returns empty if the words tell of no danger, or only of the one for which the job is an emergency.
     *
     * @param done whether the form reports the job done
     */
    public Mono<Alarm> raise(Ticket job, String words, boolean done, String writer, Actor actor) {
        return dangers.alarmIn(words)
                .filterWhen(danger -> job.urgent() ? isFurther(danger, words, job) : Mono.just(true))
                .flatMap(danger -> places.directory()
                        .filterWhen(any ->
                                done && names(job.summary(), danger) ? outlastsRepair(danger, words) : Mono.just(true))
                        .flatMap(directory -> openOnce(job, words, placeOf(job, words, directory), writer, actor))
                        .delayUntil(opened -> live.publish(job.resident()).onErrorComplete())
                        .map(number -> new Alarm(number, danger))
                        .defaultIfEmpty(new Alarm(null, danger)));
    }

    private Mono<Boolean> isFurther(FormDangers.Danger danger, String words, Ticket emergency) {
        return dangers.find(emergency.summary())
                .filter(known -> known.kind().equals(danger.kind()))
                .hasElement()
                .map(known -> !known && names(words, danger));
    }

    private static boolean names(String text, FormDangers.Danger danger) {
        return HazardWords.kindsIn(text).contains(danger.kind());
    }

    /** A result names the job's own fault and then its repair: 插座冒火花，已更换. A fault that comes later, or alone, is still there. */
    private Mono<Boolean> outlastsRepair(FormDangers.Danger danger, String result) {
        List<String> clauses = Clauses.itemized(result);
        return clauses.size() > 1 && REPAIRABLE.contains(danger.kind())
                ? dangers.find(String.join("，", clauses.subList(1, clauses.size())))
                        .hasElement()
                : Mono.just(true);
    }

    private TypedPlace placeOf(Ticket job, String words, PlaceDirectory directory) {
        Place site = Optional.ofNullable(job.place()).flatMap(directory::place).orElse(null);
        PlaceReading said = dialogs.release().placeIn(words, directory, site);
        return TypedPlace.inReport(said, directory)
                .filter(named -> !said.places().isEmpty() && !job.placeText().startsWith(named.text()))
                .orElseGet(() -> new TypedPlace(job.place(), job.placeText()));
    }

    /** A form that is sent twice counts once. */
    private Mono<TicketNumber> openOnce(Ticket job, String words, TypedPlace place, String writer, Actor actor) {
        Script script = dialogs.scripts().forEvent("emergency").orElseThrow();
        return residents
                .lock(job.resident())
                .then(sql.queryFirst(
                        TicketNumber.class,
                        "select number from ticket where open and urgent and words = $1 and place_text = $2",
                        words,
                        place.text()))
                .switchIfEmpty(Mono.defer(() -> contacts.addOffice(writer)
                        .map(reporter -> new NewTicket(
                                reporter,
                                script.name(),
                                script.title(),
                                writer + "：" + words,
                                words,
                                place.id(),
                                place.text(),
                                true))
                        .flatMap(alarm -> tickets.open(alarm, actor))
                        .map(Ticket::number)))
                .as(transaction::transactional);
    }
}
