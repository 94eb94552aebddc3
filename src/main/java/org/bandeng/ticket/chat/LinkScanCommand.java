package org.bandeng.ticket.chat;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Links the WeChat of a colleague who scans the QR code on their slip. */
@Component
@RequiredArgsConstructor
class LinkScanCommand implements ChatFeature {

    private final LinkCodes codes;
    private final StaffRepository staff;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(LinkCodes.SCAN, this::link, ChatCommand.Flag.SCANNED));
    }

    private Mono<Notice> link(ChatCommand.Arguments arguments, MessageContext context) {
        return codes.redeem(context.sender(), arguments.words())
                .map(member -> Notice.of("link-scanned").with("name", member.name()))
                .switchIfEmpty(Mono.defer(() -> staff.findByResident(context.sender()))
                        .map(member -> Notice.of("link-scanned-again").with("name", member.name())))
                .defaultIfEmpty(Notice.of("link-scan-failed"));
    }
}
