package org.bandeng.portal;

import java.util.Optional;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.web.PublicAddress;
import org.springframework.stereotype.Component;

/** Links to the pages of tickets: good for one resident and one ticket, for a time, and not to be guessed. */
@Component
public class Links implements TicketLinks {

    private static final String PURPOSE = "ticket";

    private final SignedTokens signedTokens;
    private final PortalProperties properties;
    private final PublicAddress address;

    Links(SignedTokens signedTokens, PortalProperties properties, PublicAddress address) {
        this.signedTokens = signedTokens;
        this.properties = properties;
        this.address = address;
    }

    /** What a link stands for. */
    public record Linked(ResidentId resident, TicketNumber ticket) {}

    @Override
    public Optional<String> pageOf(Ticket ticket) {
        return address.get().map(here -> here + "/r/t/" + token(ticket));
    }

    /** The last part of the address of a ticket's page. */
    public String token(Ticket ticket) {
        return signedTokens.seal(
                PURPOSE, ticket.number() + ":" + ticket.resident().value(), properties.linkLife());
    }

    /** What a token stands for; empty if it is not ours or too old. */
    public Optional<Linked> open(String token) {
        return signedTokens.open(PURPOSE, token).map(text -> {
            String[] parts = text.split(":", 2);
            return new Linked(new ResidentId(Long.parseLong(parts[1])), new TicketNumber(Long.parseLong(parts[0])));
        });
    }
}
