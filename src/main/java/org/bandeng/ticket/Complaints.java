package org.bandeng.ticket;

import java.time.Clock;
import java.time.LocalDateTime;
import lombok.RequiredArgsConstructor;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.learned.SecrecyWish;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.stereotype.Component;

/** Tells a new complaint about the company from a wrong bill, whether it came by chat, form, telephone or the API. */
@Component
@RequiredArgsConstructor
class Complaints {
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** The company cannot correct a bill without knowing whose it is, so whoever asks not to be named wants more. */
    boolean isComplaint(NewTicket ticket, AssignmentPolicy policy) {
        return !ticket.urgent()
                && policy.mayBeComplaint(ticket.category())
                && (policy.isComplaint(ticket.category(), ticket.summary()) || wishesSecrecy(ticket.summary(), policy));
    }

    private boolean wishesSecrecy(String words, AssignmentPolicy policy) {
        DialogRelease release = dialogs.release();
        MessageReader reader = new MessageReader(
                release.understanding().forOneTurn(), policy.directory(), null, LocalDateTime.now(clock));
        return new SecrecyWish(reader, release.scripts(), release.notices()).isIn(words);
    }
}
