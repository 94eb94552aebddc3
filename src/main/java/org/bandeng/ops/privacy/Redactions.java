package org.bandeng.ops.privacy;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.history.WrittenTexts;
import org.bandeng.data.Redaction;
import org.bandeng.ticket.IdentityPattern;
import org.bandeng.ticket.IdentityPattern.Spared;
import org.bandeng.ticket.TicketDataStore;
import org.bandeng.ticket.TicketDataStore.RelatedTicket;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Works out by which names and numbers a resident appears in other people's texts, and in which. */
@Component
@RequiredArgsConstructor
class Redactions {

    private final TicketDataStore tickets;
    private final WrittenTexts messages;
    private final PhoneContacts contacts;
    private final StaffRepository staff;
    private final StaffContacts staffContacts;
    private final OfficeSettings office;

    /**
     * Returns what to take out, if anything. The stored contact and the resident's own words count everywhere. What staff wrote
     * may be about somebody else, so the names in it go only from the resident's own tickets.
     */
    Flux<Redaction> of(ResidentId resident) {
        return tickets.relatedTo(resident)
                .collectList()
                .filter(related -> !related.isEmpty())
                .flatMapMany(related -> staff.all()
                        .collectList()
                        .flatMapMany(colleagues -> Mono.zip(contacts.contact(resident), spared(colleagues))
                                .flatMapMany(known -> Flux.concat(
                                        everywhere(
                                                resident,
                                                known.getT1(),
                                                known.getT2(),
                                                related,
                                                conversationsOf(colleagues)),
                                        onOwnTickets(resident, known.getT1(), known.getT2(), related)))))
                // All are read before the first is applied.
                .collectList()
                .flatMapIterable(all -> all);
    }

    /** The messages of a colleague are about other people. */
    private Mono<Redaction> everywhere(
            ResidentId resident,
            ContactDetails contact,
            Spared spared,
            List<RelatedTicket> related,
            List<Long> colleagues) {
        Flux<String> written = colleagues.contains(resident.value()) ? Flux.empty() : messages.by(resident);
        return pattern(contact, tickets.wordsOf(resident).concatWith(written), spared)
                .map(pattern -> redaction(pattern, related, colleagues));
    }

    private Mono<Redaction> onOwnTickets(
            ResidentId resident, ContactDetails contact, Spared spared, List<RelatedTicket> related) {
        List<RelatedTicket> own = related.stream().filter(RelatedTicket::own).toList();
        return tickets.neighboursWordsOn(resident)
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .map(words -> spared.andThoseIn(words, contact))
                .flatMap(more ->
                        pattern(contact, tickets.staffTextsOn(resident).concatWith(messages.byStaffTo(resident)), more))
                .map(pattern -> redaction(pattern, own, List.of()));
    }

    private Mono<Spared> spared(List<StaffMember> colleagues) {
        return staffContacts
                .of(colleagues.stream().map(StaffMember::id).toList())
                .map(StaffContacts.Contact::phone)
                .concatWithValues(office.phone())
                .filter(phone -> !phone.isEmpty())
                .collectList()
                .map(numbers ->
                        new Spared(colleagues.stream().map(StaffMember::name).toList(), numbers));
    }

    private static Mono<String> pattern(ContactDetails contact, Flux<String> texts, Spared spared) {
        return texts.collectList()
                .publishOn(Schedulers.boundedElastic())
                .flatMap(all -> Mono.justOrEmpty(IdentityPattern.of(contact, all, spared)));
    }

    private static Redaction redaction(String pattern, List<RelatedTicket> tickets, List<Long> colleagues) {
        return new Redaction(
                pattern,
                tickets.stream().map(RelatedTicket::id).toList(),
                tickets.stream().map(RelatedTicket::number).toList(),
                colleagues);
    }

    private static List<Long> conversationsOf(List<StaffMember> colleagues) {
        return colleagues.stream()
                .flatMap(member -> Stream.of(member.weChat(), member.weCom()))
                .filter(Objects::nonNull)
                .map(ResidentId::value)
                .toList();
    }
}
