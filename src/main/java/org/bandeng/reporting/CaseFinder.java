package org.bandeng.reporting;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.inbox.AccessService;
import org.bandeng.media.MediaService;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.search.TicketTimes;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds fixed problems outside the flats that have a photo from before and one from after the work. */
@Component
@RequiredArgsConstructor
class CaseFinder {

    /** Three fill a page. */
    private static final int MAX_CASES = 3;

    /** Each candidate costs a few queries. */
    private static final int MAX_CANDIDATES = 300;

    /** A repairer may send the photo just after resolving. Later pictures are replies, often screenshots. */
    private static final Duration PHOTO_AFTER_RESOLUTION = Duration.ofMinutes(10);

    private final TicketRepository tickets;
    private final Attachments attachments;
    private final MediaService media;
    private final StaffRepository staff;
    private final AccessService access;

    /**
     * A ticket with two of its photos.
     *
     * @param before a media id
     * @param after a media id
     */
    record Case(TicketTimes ticket, long before, long after) {}

    /** Returns the first cases among the candidates, with photos that the user may see. */
    Mono<List<Case>> among(List<TicketTimes> candidates, Set<TicketNumber> without, StaffUser user) {
        return staff.all()
                .mapNotNull(StaffMember::weChat)
                .collect(Collectors.toSet())
                .flatMapMany(colleagues -> Flux.fromIterable(candidates)
                        .filter(candidate -> !without.contains(candidate.number()))
                        .take(MAX_CANDIDATES)
                        .concatMap(candidate -> caseOf(candidate, colleagues, user)))
                .take(MAX_CASES)
                .collectList();
    }

    private Mono<Case> caseOf(TicketTimes candidate, Set<ResidentId> colleagues, StaffUser user) {
        return tickets.byNumber(candidate.number())
                .filter(ticket -> ticket.outcome() != Resolution.EXPLAINED && !ticket.urgent() && !isAboutAFlat(ticket))
                .flatMap(ticket -> attachments
                        .mediaOf(ticket.id().value())
                        .filter(each -> each.kind().equals("image"))
                        // A photo that the bot passed on is in two messages. The first tells who took it.
                        .distinct(Attachments.Attachment::id)
                        .collectList())
                .filter(photos -> photos.size() > 1)
                .flatMapIterable(photos -> photos)
                .filterWhen(photo -> access.canSeeMedia(user, photo.id()))
                .concatMap(photo -> media.ownerOf(photo.id())
                        .map(owner ->
                                new Photo(photo.id(), !photo.byResident() || colleagues.contains(owner), photo.at())))
                .collectList()
                .flatMap(photos -> Mono.justOrEmpty(pair(candidate, photos)));
    }

    private static boolean isAboutAFlat(Ticket ticket) {
        return PersonalData.namesRoom(ticket.placeText()) || PersonalData.namesRoom(ticket.summary());
    }

    private record Photo(long id, boolean byStaff, Instant at) {}

    /** Pairs the first photo of the report with the last one that staff took during the work. */
    private static Optional<Case> pair(TicketTimes ticket, List<Photo> photos) {
        Instant begun = Objects.requireNonNullElse(ticket.acceptedAt(), ticket.openedAt());
        Instant ended = Objects.requireNonNull(ticket.resolvedAt());
        return photos.stream()
                .filter(photo -> photo.byStaff()
                        ? photo.at().isBefore(begun)
                        : !photo.at().isAfter(ended))
                .findFirst()
                .flatMap(before -> photos.stream()
                        .filter(photo -> photo.byStaff() && !photo.at().isBefore(begun))
                        .filter(photo -> photo.at().isBefore(ended.plus(PHOTO_AFTER_RESOLUTION)))
                        .reduce((earlier, later) -> later)
                        .map(after -> new Case(ticket, before.id(), after.id())));
    }
}
