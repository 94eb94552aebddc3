package org.bandeng.sandbox.web;

import java.time.Clock;
import java.util.Comparator;
import java.util.Map;
import java.util.function.BinaryOperator;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.sandbox.Phone;
import org.bandeng.sandbox.Phones;
import org.bandeng.sandbox.WebhookClient;
import org.bandeng.setup.SandboxData;
import org.bandeng.setup.SandboxDataRepository;
import org.bandeng.ticket.OfferJob;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.wechat.SandboxMode;
import org.springframework.context.annotation.Conditional;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** The demo's invented repairer. The simulator needs no login, so he is the only member of staff whom it may play. */
@Component
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class DemoRepairer {

    private static final String NAME = "赵师傅";

    private final SandboxDataRepository sandboxData;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final LinkCodes linkCodes;
    private final TicketRepository tickets;
    private final OfferJob offers;
    private final Phones phones;
    private final WebhookClient webhookClient;
    private final Clock clock;

    /** Finds him; empty if he has left, or if a person of that name may be the office's own. */
    Mono<StaffMember> find() {
        return sandboxData
                .find()
                .map(SandboxData::demo)
                .filter(demo -> !demo.adopted())
                .flatMapMany(demo -> staff.findActive()
                        .filter(member -> demo.staff().contains(member.id().value())))
                .filter(member -> member.name().equals(NAME))
                .collectList()
                .filter(namesakes -> namesakes.size() == 1)
                .map(only -> only.get(0));
    }

    /** Returns the openid of his phone, which is linked on first use; empty if somebody has linked him to another phone. */
    Mono<String> phoneOf(StaffMember repairer) {
        if (repairer.recipient() == null) {
            return link(repairer);
        }
        return Mono.justOrEmpty(repairer.weChat())
                .flatMap(residents::find)
                .map(resident -> resident.openId().value())
                .filter(openId -> Persona.of(openId) == Persona.REPAIRER);
    }

    /** Finds the phone's open job that was reported last; empty if it has none. */
    Mono<TicketNumber> newestJob(Phone phone) {
        return residents
                .findByOpenId(new OpenId(phone.openId()))
                .flatMap(resident -> staff.findByResident(resident.id()))
                .flatMapMany(repairer -> tickets.assignedTo(repairer.id()))
                .reduce(BinaryOperator.maxBy(Comparator.comparing(Ticket::openedAt)))
                .map(Ticket::number);
    }

    /** Sends a link code as he would. The jobs that waited for a repairer are offered at once, so that his first page has them. */
    private Mono<String> link(StaffMember repairer) {
        Phone phone = phones.find(Persona.REPAIRER.newOpenId()).orElseThrow();
        phone.setFollowing(true);
        phone.renewQuota(Phone.Interaction.WROTE, clock.instant());
        return linkCodes
                .issue(repairer.id())
                .flatMap(code -> webhookClient.sendMessage(phone, "text", Map.of("Content", "绑定 " + code)))
                .then(offers.run())
                .thenReturn(phone.openId());
    }
}
