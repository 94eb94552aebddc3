package org.bandeng.ticket.survey;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.BeforeEach;

/** Stories about the survey for a stairwell's lamp. */
abstract class SurveyStories extends TownStories {

    final TestResident resident = TestResident.of(program);
    final TicketService service = program.bean(TicketService.class);
    TicketNumber lamp;

    @BeforeEach
    void theLampIsReported() {
        lamp = resident.reports("5号楼2单元楼道灯坏了");
    }

    void resolvedBy(String name, String result) {
        StaffId person = new StaffId(Long.parseLong(staffId(name)));
        service.change(
                        lamp,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(person))
                .then(service.change(lamp, TicketCommand.of(TicketAction.ACCEPT, Actor.steward(person), "")))
                .then(service.change(lamp, TicketCommand.fixed(Actor.steward(person), result)))
                .block();
        hears(resident, result);
        aMomentPasses();
    }

    TestResident follower() {
        TestResident neighbour = TestResident.of(program);
        neighbour.says("5号楼2单元楼道灯坏了");
        neighbour.says("是");
        return neighbour;
    }

    /** Returns the resident's surveys as "resolver score comment", the oldest first. */
    List<String> surveys() {
        return program.rows("""
                select concat_ws(' ', p.name, s.score, s.comment) as line from survey s join staff p on p.id = s.resolver_id
                where s.resident_id = %s order by s.id""".formatted(idOf(resident))).stream()
                .map(row -> (String) row.get("line"))
                .toList();
    }
}
