package org.bandeng.portal;

import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.notification.OptOuts;
import org.bandeng.wechat.rights.SubscriptionPrompts;
import org.springframework.stereotype.Component;

/** Leads residents to the page on which they agree to subscription notices. */
@Component
@RequiredArgsConstructor
public class SubscriptionOffer implements ChatFeature {

    /** The path of the page. */
    public static final String PAGE = "/r/notices";

    private final SubscriptionPrompts prompts;
    private final PublicAddress address;
    private final OptOuts optOuts;

    /** Returns whether there is anything to agree to. */
    public boolean isAvailable() {
        return address.get().isPresent() && !prompts.offered().isEmpty();
    }

    @Override
    public List<ChatCommand> commands() {
        // Only the words of the notice "subscribe-words" run it.
        return List.of(ChatCommand.exact(
                "subscribe",
                text -> Optional.empty(),
                (arguments, context) -> optOuts.remove(context.sender()).thenReturn(reply())));
    }

    private Notice reply() {
        return isAvailable()
                ? Notice.of("subscribe").with("page", address.get().orElse("") + PAGE)
                : Notice.of("subscribe-unavailable");
    }
}
