package org.bandeng.activity.chat;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.activity.Activity;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.RemarkService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Brings a resident's words about an activity to its organizer. */
@Component
@RequiredArgsConstructor
class Organizers {

    private final RemarkService remarks;
    private final PublicAddress address;

    Mono<Void> passOn(Activity activity, String words, MessageContext context) {
        String page = address.get()
                .map(here -> here + "/inbox/activities/" + activity.id())
                .orElse("");
        return remarks.passOn(
                new RemarkService.About(activity.subject(), activity.title(), activity.organizerId(), page),
                words,
                context);
    }
}
