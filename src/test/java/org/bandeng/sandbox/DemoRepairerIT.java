package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class DemoRepairerIT {

    private final TestProgram program = TestEnvironment.sandbox();
    private final StaffRepository staff = program.bean(StaffRepository.class);
    private final StaffId zhao = new StaffId((long) program.value("select id from staff where name = '赵师傅'"));

    @Test
    void visitorsPlayHimOnlyWhileHeIsInvented() throws Exception {
        assertThat(newVisitorSwitches()).contains("赵师傅的手机", "赵师傅，欢迎您");
        Object shared = linkedPhone();
        assertThat(newVisitorSwitches()).contains("赵师傅的手机");
        assertThat(linkedPhone()).isEqualTo(shared);

        SandboxChats chats = new SandboxChats(program);
        Phone own = chats.newPhone();
        chats.says(own, "绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
        assertThat(newVisitorSwitches()).contains("居民的手机", "已经绑定了一部手机");
        assertThat(linkedPhone()).isEqualTo(own.openId());

        staff.deactivate(zhao).block();
        assertThat(newVisitorSwitches()).contains("居民的手机", "赵师傅不在了");

        staff.reactivate(zhao).block();
        staff.addLogin(zhao, "zhao", StaffMember.Role.HANDLER, "{noop}never-used")
                .block();
        assertThat(newVisitorSwitches()).contains("居民的手机", "不扮演真的员工");
    }

    private String newVisitorSwitches() throws Exception {
        Clerk visitor = new Clerk(program);
        var answer =
                visitor.submit(Jsoup.parse(visitor.get("/simulator").body()), "/simulator/personas/repairer", Map.of());
        return visitor.get(answer.headers().firstValue("location").orElseThrow())
                .body();
    }

    private Object linkedPhone() {
        return program.value(
                "select open_id from resident r join staff s on s.resident_id = r.id where s.id = " + zhao.value());
    }
}
