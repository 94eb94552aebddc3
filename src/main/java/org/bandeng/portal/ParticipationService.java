package org.bandeng.portal;

import java.util.Comparator;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.community.ParticipationSource;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.wechat.WeChatLogin;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tells residents what they reported, proposed, voted on and did. */
@Service
@RequiredArgsConstructor
public class ParticipationService implements ChatFeature {

    /** This many lines of each kind fit into one WeChat message. */
    private static final int MAX_CHAT_LINES = 7;

    private final List<ParticipationSource> sources;
    private final TicketRepository tickets;
    private final NotificationService notifications;
    private final PublicAddress address;
    private final WeChatLogin weChatLogin;
    private final SignedLinkService links;

    /**
     * One entry of a resident's participation history.
     *
     * @param path the path of its page; empty if it has none
     */
    record Line(String text, String path) {}
    /** Returns a resident's participation other than tickets, latest first. */
    public Flux<Line> of(ResidentId resident) {
        return Flux.fromIterable(sources)
                .concatMap(source -> source.participationOf(resident))
                .sort(Comparator.comparing(ParticipationSource.Participation::at)
                        .reversed())
                .map(each -> new Line(text(each.action(), each.title()), each.path()))
                .distinct();
    }

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.learned(
                "my-record", (arguments, context) -> list(context.resident().id()), ChatCommand.Flag.CONFIDENTIAL));
    }

    private Mono<Notice> list(ResidentId resident) {
        return tickets.reportedOrFollowedBy(resident, MAX_CHAT_LINES)
                .map(ticket -> text("reported", ticket.number() + " " + ticket.title()))
                .concatWith(of(resident).take(MAX_CHAT_LINES).map(Line::text))
                .collectList()
                .map(lines -> withLink(lines.isEmpty() ? "mine-nothing" : "mine", resident)
                        .with("list", lines));
    }

    private Notice withLink(String notice, ResidentId resident) {
        return weChatLogin.isAvailable()
                ? Notice.of(notice)
                        .with("page", address.get().map(here -> here + "/r/me").orElse(""))
                : Notice.of(notice + "-with-login")
                        .with("page", links.loginFor(resident).orElse(""));
    }

    private String text(String action, String title) {
        return notifications.text(Notice.of("mine-" + action).with("title", title));
    }
}
