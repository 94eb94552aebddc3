package org.bandeng.setup;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.TestProgram;
import org.bandeng.wechat.PlaceQrCodes;
import org.jsoup.Jsoup;

/** What a secretary does while she tries the sandbox. */
public final class SandboxPlay {

    private SandboxPlay() {}

    /** Writes on a simulated phone, and returns its chat once that has the expected words. */
    public static String says(Clerk phone, String words, String expected) throws Exception {
        String token = Jsoup.parse(phone.get("/simulator").body())
                .body()
                .attr("hx-headers")
                .split("\"", -1)[3];
        phone.post("/simulator/messages", Map.of("text", words, "_csrf", token));
        return await().until(
                        () -> Jsoup.parse(phone.get("/simulator/chat").body()).text(), chat -> chat.contains(expected));
    }

    /** Leaves a ticket, a proposal, door codes, staff on simulated phones and an account for one demo building. */
    static void leaveTraces(TestProgram program) throws Exception {
        says(new Clerk(program), "绑定 " + codeFor(program, "赵师傅"), "赵师傅");
        says(new Clerk(program), "绑定 " + codeFor(program, "管理员"), "管理员");
        Clerk resident = new Clerk(program);
        says(resident, "3号楼2单元楼道灯坏了", "登记好了");
        program.rows("""
                with proposal as (insert into topic (forum, title, status, updated_at) values ('community', '空花廊改成充电桩', 'proposed', now()) returning id)
                insert into topic_participant (topic_id, role, resident_id, at)
                select proposal.id, 'proposer', resident_id, now() from proposal, ticket returning id""");
        program.bean(PlaceQrCodes.class).createMissing().block();
        StaffMember confined = program.bean(StaffRepository.class)
                .add("louzhang", "楼长", StaffMember.Role.HANDLER, "{noop}never-used")
                .block();
        program.bean(ScopeRepository.class)
                .restrictTo(confined.id(), List.of("幸福里3号楼"))
                .block();
    }

    public static String codeFor(TestProgram program, String name) {
        long id = (long) program.value("select id from staff where name = '" + name + "'");
        return program.bean(LinkCodes.class).issue(new StaffId(id)).block();
    }
}
