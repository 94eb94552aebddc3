package org.bandeng.outage.chat;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.activity.Announcements;
import org.bandeng.activity.Announcements.Announcement;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.dialog.Candidate;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lists the plain announcements that hold for a resident's home. To residents, they and outages are both 通知, so it
 * comes before {@link OutageCommands}, which answers that word if there is no announcement. */
@Component
@Order(0)
@RequiredArgsConstructor
class AnnouncementList implements ChatFeature {

    private static final int MOST_LISTED = 4;

    private final Announcements announcements;
    private final OrganisationRepository organisations;
    private final OutageCommands outages;
    private final NoticeSource texts;
    private final Clock clock;

    private record Signed(Announcement announcement, String sender) {}

    @Override
    public List<ChatCommand> commands() {
        return List.of(
                ChatCommand.of(OutageCommands.LIST, (arguments, context) -> list(context), ChatCommand.Flag.SPOKEN),
                ChatCommand.learned(
                        "announcement-list",
                        (arguments, context) -> list(context)
                                .switchIfEmpty(Mono.defer(() -> outagesAtHome(context)))
                                .defaultIfEmpty(Notice.of(
                                        context.home() == null
                                                ? "announcement-none-without-home"
                                                : "announcement-none"))));
    }

    /** Returns empty if there is no announcement. */
    private Mono<Notice> list(MessageContext context) {
        Place home = context.home();
        List<String> around = home == null
                ? List.of()
                : context.directory().selfAndAncestors(home).stream()
                        .flatMap(place -> context.directory().fullNamesOf(place).stream())
                        .toList();
        return announcements
                .currentAt(around, MOST_LISTED)
                .concatMap(each -> organisations.senderOf(each.authorId()).map(sender -> new Signed(each, sender)))
                .collectList()
                .filter(current -> !current.isEmpty())
                .flatMap(current -> outagesAtHome(context)
                        .map(listed -> texts.render(listed).text())
                        .defaultIfEmpty("")
                        .map(above -> Notice.of("announcement-list")
                                .with("summary", above)
                                .with("list", lines(current, Announcements.LONGEST_TEXT - above.length()))));
    }

    private Mono<Notice> outagesAtHome(MessageContext context) {
        return outages.list(new Candidate("", ""), context)
                .filter(listed -> listed.name().equals(OutageCommands.LIST));
    }

    /** One reply has room for one long announcement, so others may show only their beginning. */
    private List<String> lines(List<Signed> current, int characters) {
        List<String> lines = new ArrayList<>();
        int room = characters;
        for (Signed signed : current) {
            Announcement each = signed.announcement;
            String text = (signed.sender.isEmpty() ? "" : signed.sender + "：")
                    + (each.text().length() <= room ? each.text() : each.title());
            room -= text.length();
            lines.add(texts.render(Notice.of("announcement-line")
                            .with("time", LocalDate.ofInstant(each.createdAt(), clock.getZone()))
                            .with("text", text))
                    .text());
        }
        return lines;
    }
}
