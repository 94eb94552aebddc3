package org.bandeng.notification;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.Rewordings;
import org.bandeng.notification.staff.StaffMessages;
import org.springframework.stereotype.Component;

/** Knows which promises of later news the account can keep, and words a notice accordingly. */
@Component
@RequiredArgsConstructor
public class Promises {

    private final AccountChannels account;
    private final NoticeTemplates templates;
    private final NoticeSource texts;

    /** The right to send templates is not enough. The office must have chosen one for a ticket's result. */
    public PushRights rights() {
        if (account.onlyReplies()) {
            return PushRights.NEVER;
        }
        boolean anyTime = account.offers(Channel.TEMPLATE)
                && templates.routesFor("resolved").stream().anyMatch(route -> route.channel() == Channel.TEMPLATE);
        return anyTime ? PushRights.ANY_TIME : PushRights.FOR_TWO_DAYS;
    }

    /** Adds the limit of two days to a notice that promises news. The bot's replies have it already. */
    PendingMessage withLimit(PendingMessage message) {
        boolean limited = !message.notice().isEmpty()
                && !StaffMessages.isForStaff(message)
                && rights() == PushRights.FOR_TWO_DAYS
                && !reworded(message).equals(message.text());
        return limited
                ? message.withText(message.text() + "\n" + texts.notices().render("promise-for-two-days", Map.of()))
                : message;
    }

    /** Returns the text of a notice that goes out with a passive reply. */
    String textInReply(PendingMessage notice) {
        return account.onlyReplies() ? reworded(notice) : withLimit(notice).text();
    }

    private String reworded(PendingMessage notice) {
        return Rewordings.ofPromises(texts.notices())
                .applyTo(notice.text(), notice.facts().values());
    }
}
