package org.bandeng.portal;

import java.time.Duration;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.crypto.SignedTokens;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.TicketNumber;

/** Signs an assignee's link as the third release did: without the ticket's version. */
public final class FormerWorkLinks {

    private FormerWorkLinks() {}

    public static String to(TestProgram program, StaffId member, TicketNumber number) {
        String text = member.value() + ":"
                + program.bean(StaffRepository.class).linkVersion(member).block() + ":" + number;
        return WorkLinkService.PAGE + program.bean(SignedTokens.class).sign("work", text, Duration.ofDays(10));
    }
}
