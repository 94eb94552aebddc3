package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.SharedTickets;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pushes that residents' ratings, shared reports and a colleague's leave cause. */
class NewsForStaffIT extends PushStories {

    @Test
    void aFormerResolverReadsWhyWithoutNumbers() {
        Colleague resolver = colleague(Role.STEWARD, null);
        TicketNumber number = report(false);
        assign(number, resolver);
        change(number, TicketAction.ACCEPT, Actor.steward(resolver.id()), "");
        // A repair that has not held would return to its resolver.
        service.change(number, TicketCommand.explained(Actor.steward(resolver.id()), "劝过了"))
                .block();

        service.change(
                        number,
                        TicketCommand.of(TicketAction.REOPEN, Actor.RESIDENT, WORDS)
                                .because(ChangeReason.NOT_FIXED))
                .then(service.change(
                        number,
                        TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, WORDS)
                                .because(ChangeReason.RATED)))
                .block();

        Map<String, String> pushes = pushes(resolver, number);
        assertThat(List.of(pushes.get("work-passed-on"), pushes.get("work-added")))
                .allSatisfy(text -> assertThat(text).contains("砸墙").doesNotContain("13987654321", PHONE));
    }

    @Test
    void onlyTheAssigneeHearsOfSharedReports() {
        Colleague assignee = colleague(Role.STEWARD, null);
        Colleague other = colleague(Role.DISPATCHER, null);
        TicketNumber kept = report(false);
        TicketNumber duplicate = report(false);
        assign(kept, assignee);
        TicketRelations relations = program.bean(TicketRelations.class);

        relations
                .merge(duplicate, ticket(duplicate).version(), kept, dispatcher.staff())
                .block();
        program.bean(SharedTickets.class)
                .unfollow(kept, ticket(duplicate).resident(), WORDS)
                .block();
        relations.unmerge(duplicate, dispatcher.staff()).block();

        assertThat(pushes(assignee, kept).get("work-added"))
                .contains("并到了您的", "砸墙", "撤回了自己那一份", "分出去")
                .doesNotContain(PHONE);
        assertThat(pushes(other, kept)).doesNotContainKey("work-added");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aLeaveListsOnlyJobsWithinTheScope() {
        Colleague repairer = colleague(Role.STEWARD, null);
        Colleague inside = colleague(Role.DISPATCHER, INSIDE);
        Colleague outside = colleague(Role.DISPATCHER, OUTSIDE);
        TicketNumber number = report(false);
        assign(number, repairer);
        change(number, TicketAction.ACCEPT, Actor.steward(repairer.id()), "");

        repairer.phone().says("请假三天");

        assertThat(weChat.awaitPush(inside.phone().openId(), "请假了").toString())
                .contains("编号 " + number)
                .doesNotContain(ROOM, "砸墙");
        assertThat(weChat.awaitPush(outside.phone().openId(), "请假了").toString()).doesNotContain("编号");
    }
}
