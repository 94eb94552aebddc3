package org.bandeng.inbox.web;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.inbox.AccessService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Builds the card above a conversation, with as much of the resident as the user may see. */
@Component
@RequiredArgsConstructor
class ContactCards {

    private final AccessService access;
    private final PhoneContacts contacts;
    private final PlaceRepository places;
    private final StaffRepository staff;

    Mono<ContactCard> of(StaffUser user, Resident resident, List<Transcript.Line> lines) {
        Instant since = Objects.requireNonNullElse(resident.withStaffSince(), Instant.MAX);
        Mono<String> owner = Flux.fromIterable(lines)
                .filter(line -> !line.at().isBefore(since) && line.media() == null)
                .mapNotNull(Transcript.Line::staff)
                .takeLast(1)
                .next()
                .filter(id -> !id.equals(user.id()))
                .filterWhen(staff::isActive)
                .flatMap(staff::find)
                .filter(member -> member.role() != StaffMember.Role.VIEWER)
                .map(StaffMember::name)
                .defaultIfEmpty("");
        List<String> said = lines.stream()
                .filter(Transcript.Line::inbound)
                .map(Transcript.Line::text)
                .toList();
        return access.canSeeCard(user, resident.id())
                .flatMap(whole -> contacts.contact(resident.id())
                        .map(known -> whole ? known : known.firstNumberOnly())
                        .flatMap(known -> access.mayCall(user, resident.id())
                                .flatMap(mayCall -> places.directory()
                                        .zipWith(
                                                owner,
                                                (directory, name) -> new ContactCard(
                                                        known.name(),
                                                        mayCall ? known.phone() : known.masked(),
                                                        directory.nameOf(resident.home()),
                                                        resident.homeRoom(),
                                                        mayCall
                                                                && whole
                                                                && !resident.isErased()
                                                                && !resident.openId()
                                                                        .isOffice(),
                                                        ContactCard.suggest(known, said),
                                                        name)))));
    }
}
