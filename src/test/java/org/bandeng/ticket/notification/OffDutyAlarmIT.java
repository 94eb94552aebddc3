package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.conversation.inbound.Overload;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.OfferJob;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class OffDutyAlarmIT extends TownStories {

    private final List<Map<String, Object>> posts = program.rows("select id, duty from post");

    @BeforeEach
    void everybodyIsOffDuty() {
        program.rows("update post set duty = 'sat-sun 0:00-24:00'");
        program.bean(AreaRoleRepository.class).invalidateCache();
    }

    @AfterEach
    void dutyIsRestored() {
        posts.forEach(post ->
                program.rows("update post set duty = '%s' where id = %s".formatted(post.get("duty"), post.get("id"))));
    }

    @Test
    void anAlarmThatNobodyHearsEndsADayOff() {
        program.rows("update resident set followed = false where id <> " + idOf(fitterZhao));
        program.bean(AreaRoleRepository.class).invalidateCache();

        TicketNumber alarm = TestResident.of(program).reports("6号楼1单元电梯困人了");

        assertThat(hears(fitterZhao, "电梯困人了")).contains(alarm.toString());
    }

    @Test
    void anAlarmThatTheOfficeIgnoresEndsADayOff() {
        TestResident resident = TestResident.of(program);
        TicketNumber alarm = resident.reports("6号楼1单元电梯困人了");
        hears(convenor, "编号 " + alarm);
        assertThat(ticket(alarm).assignee()).isNull();

        clock.goOn(Duration.ofMinutes(16));

        assertThat(hears(fitterZhao, "电梯困人了")).contains(alarm.toString());
        hears(resident, "还没有人接单");
    }

    @Test
    void inAnOverloadOnlyWhatCannotWaitIsOfferedToThoseWhoComeOnDuty() {
        TicketNumber lamp = TestResident.of(program).reports("5号楼2单元3楼楼道灯坏了");
        TicketNumber alarm = TestResident.of(program).reports("6号楼1单元电梯困人了");
        assertThat(ticket(alarm).assignee()).isNull();
        OfferJob offers = program.bean(OfferJob.class);

        Overload.during(program, () -> {
            dutyIsRestored();
            program.bean(AreaRoleRepository.class).invalidateCache();
            offers.run().block();

            await().until(() -> ticket(alarm).assignee() != null);
            assertThat(ticket(lamp).assignee()).isNull();
        });

        offers.run().block();
        await().until(() -> ticket(lamp).assignee() != null);
    }
}
