package org.bandeng.portal;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/**
 * Creates and verifies the signed links to the assignee's page. A link names a member and the ticket that it was sent for. It works
 * until it expires, the member leaves or changes their WeChat, or that ticket goes to somebody else. Then it never works again.
 */
@Service
@RequiredArgsConstructor
public class WorkLinkService implements WorkLinks {

    /** The path of the page, before the token. */
    public static final String PAGE = "/r/w/";

    private static final String PURPOSE = "work";

    /** Each push brings a new link, so one has to last only through a week's holiday. */
    private static final Duration LIFE = Duration.ofDays(10);

    private final SignedTokens signedTokens;
    private final PublicAddress address;
    private final StaffRepository staff;
    private final TicketRepository tickets;
    private final TicketViewers viewers;
    private final Clock clock;

    /** Whom a valid link is for, and its ticket as they may read it. */
    public record Holder(StaffMember member, Ticket ticket) {}

    @Override
    public Mono<String> linkTo(StaffId id, long number) {
        return Mono.justOrEmpty(address.get())
                .flatMap(here -> holder(id, new TicketNumber(number))
                        .map(Holder::ticket)
                        .filter(ticket -> ticket.status().isOpen())
                        .zipWhen(
                                ticket -> staff.linkVersion(id),
                                (ticket, version) -> id.value() + ":" + version + ":" + number + ":" + ticket.version())
                        .map(text -> here + PAGE + signedTokens.sign(PURPOSE, text, LIFE)));
    }

    /** Returns whether a token is ours and has not expired. That is enough to read an upload and say what became of it. */
    boolean isSigned(String token) {
        return signedTokens.verify(PURPOSE, token).isPresent();
    }

    /** Returns empty if the link does not work, or no longer. */
    public Mono<Holder> verify(String token) {
        return Mono.justOrEmpty(signedTokens.read(PURPOSE, token))
                .map(Link::of)
                .filterWhen(link -> staff.linkVersion(link.member).map(version -> version == link.linkVersion))
                .flatMap(link ->
                        holder(link.member, link.number).filterWhen(holder -> hasNotMovedSince(link, holder.ticket)));
    }

    /** @param isLater whether an event came after the link */
    private record Link(StaffId member, long linkVersion, TicketNumber number, Predicate<TicketEvent> isLater) {

        /** The links of earlier releases name no version of the ticket, so their age has to tell. */
        static Link of(SignedTokens.Content content) {
            List<Long> parts =
                    Stream.of(content.text().split(":", -1)).map(Long::valueOf).toList();
            Instant signedBefore = content.until().minus(LIFE).plusSeconds(1);
            return new Link(
                    new StaffId(parts.get(0)),
                    parts.get(1),
                    new TicketNumber(parts.get(2)),
                    event -> parts.size() > 3
                            ? event.version() > parts.get(3)
                            : event.at().isAfter(signedBefore));
        }
    }

    /** A link may have been passed on or lost while it was dead, so it stays dead when the ticket returns. */
    private Mono<Boolean> hasNotMovedSince(Link link, Ticket ticket) {
        return tickets.history(ticket)
                .distinctUntilChanged(
                        event -> Optional.ofNullable(event.ticket().assignee()))
                .filter(link.isLater)
                .all(event -> link.member.equals(event.ticket().assignee()));
    }

    /** Returns the link's own ticket, or another one of its holder; empty for any other number. */
    public Mono<Ticket> ticketOf(Holder holder, TicketNumber number) {
        return holder.ticket.number().equals(number)
                ? Mono.just(holder.ticket)
                : tickets.byNumber(number).filter(ticket -> isCurrentWork(holder.member, ticket));
    }

    private Mono<Holder> holder(StaffId id, TicketNumber number) {
        return staff.find(id)
                .flatMap(member -> tickets.byNumber(number)
                        .flatMap(ticket ->
                                isCurrentWork(member, ticket) ? Mono.just(ticket) : viewers.offeredTo(member, ticket))
                        .map(ticket -> new Holder(member, ticket)));
    }

    /** A link is no key to the archive. */
    private boolean isCurrentWork(StaffMember member, Ticket ticket) {
        return member.id().equals(ticket.assignee())
                && (ticket.status().isOpen() || ticket.updatedAt().plus(LIFE).isAfter(clock.instant()));
    }
}
