package org.bandeng.sample;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OpenId;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.ConversationService;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.setup.SandboxCleanup;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Plays what the sample's people write on their phones. */
@Component
@RequiredArgsConstructor
class ChatSteps {
    private final ConversationService conversation;
    private final ResidentRepository residents;
    private final PhoneContacts contacts;
    private final PlaceRepository places;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final LinkCodes linkCodes;
    private final StaffReplyService replies;
    private final Clock clock;

    /** Sends a step's messages, and notes the ticket that they have opened. */
    Mono<Void> say(Playback playback, Playback.Cursor cursor) {
        Mono<Void> said = Flux.fromIterable(cursor.step().values())
                .concatMap(text -> send(playback.phoneOf(cursor.story.resident()), text))
                .then();
        return cursor.ticket != null
                ? said
                : said.then(resident(playback, cursor))
                        .delayUntil(id ->
                                playback.residents.contains(id) ? Mono.empty() : register(id, playback, cursor.story))
                        .flatMapMany(id -> tickets.reportedBy(id, 1))
                        .doOnNext(ticket -> cursor.ticket = ticket)
                        .then();
    }

    /** Answers for the office, and hands the conversation back to the bot. */
    Mono<Void> reply(Playback playback, Playback.Cursor cursor) {
        Long ticket = cursor.ticket == null ? null : cursor.ticket.id().value();
        return resident(playback, cursor)
                .flatMap(id -> staff.find(playback.admin)
                        .flatMap(admin -> replies.sendText(
                                id, admin.id(), admin.name(), cursor.step().text(), ticket, false))
                        .then(residents.handBack(id)))
                .then();
    }

    /** Lends a colleague a phone. Without one, the routing rules would pass them over. */
    Mono<Void> lendPhone(Playback playback, StaffMember member) {
        OpenId phone = playback.phoneOf(member.name());
        return send(phone, "你好")
                .then(residents.findByOpenId(phone))
                .map(Resident::id)
                .flatMap(id -> contacts.update(id, member.name(), "").then(link(member, id)));
    }

    /** Takes the lent phones away, and gives the colleagues those that they had before. */
    Mono<Void> returnPhones(List<StaffMember> before) {
        return staff.unlinkWeChat(SandboxCleanup.SAMPLE_OPEN_ID)
                .thenMany(Flux.fromIterable(before))
                .concatMap(member -> Mono.justOrEmpty(member.weChat()).flatMap(own -> link(member, own)))
                .then();
    }

    Mono<ResidentId> resident(Playback playback, Playback.Cursor cursor) {
        return residents.findByOpenId(playback.phoneOf(cursor.story.resident())).map(Resident::id);
    }

    /** Finds a place by its name within the demo's compound. The empty name is the compound. */
    Mono<PlaceId> place(String name) {
        return places.directory()
                .flatMapIterable(PlaceDirectory::places)
                .filter(place -> place.fullName().equals("幸福里" + name))
                .next()
                .map(Place::id);
    }

    private Mono<Void> link(StaffMember member, ResidentId phone) {
        return linkCodes
                .issue(member.id())
                .flatMap(code -> linkCodes.redeem(phone, code))
                .then();
    }

    private Mono<Void> register(ResidentId id, Playback playback, SampleStory story) {
        playback.residents.add(id);
        String[] home = story.home().split(" ", 2);
        return contacts.update(id, story.resident(), "")
                .then(
                        home.length < 2
                                ? Mono.empty()
                                : place(home[0]).flatMap(door -> residents.updateHome(id, door, home[1])));
    }

    private Mono<Void> send(OpenId phone, String text) {
        return conversation
                .process(new InboundMessage(
                        phone,
                        "gh_sandbox",
                        UUID.randomUUID().toString(),
                        clock.instant(),
                        MessagingWindow.MESSAGE,
                        new InboundMessage.Content.Text(text, "")))
                .then();
    }
}
