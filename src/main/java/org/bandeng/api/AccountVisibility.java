package org.bandeng.api;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Tells what the account of a token or a webhook may see now. */
@Component
@RequiredArgsConstructor
public class AccountVisibility {

    private final StaffRepository staff;
    private final TicketViewers viewers;

    /** Returns the rule that the pages apply to the account; empty if its owner has left. */
    public Mono<TicketVisibility> of(StaffId account) {
        return staff.findAuthState(account).flatMap(state -> viewers.visibilityOf(account, state.role()));
    }
}
