package org.bandeng.portal.web;

import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.history.StaffReplies;
import org.bandeng.ticket.Ticket;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Shows a reporter what staff have replied, because a template message has no room for it. */
@Component
@RequiredArgsConstructor
class ReplyViews {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("M月d日 HH:mm", Locale.ROOT);

    private final StaffReplies replies;
    private final Clock clock;

    /** A reply as the ticket's page shows it. */
    record ReplyView(String name, String time, String text) {}

    /** Returns the replies to the ticket's own reporter, the latest first. */
    Mono<List<ReplyView>> of(Ticket ticket) {
        return replies.about(ticket.id().value(), ticket.resident())
                .map(reply -> new ReplyView(
                        reply.name(), reply.at().atZone(clock.getZone()).format(TIME), reply.text()))
                .collectList();
    }
}
