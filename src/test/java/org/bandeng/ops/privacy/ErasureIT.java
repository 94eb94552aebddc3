package org.bandeng.ops.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketTaskService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resident who leaves is erased; the tickets remain without personal data. */
@Tag(Tags.SLOW)
class ErasureIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);
    private final Staff wangFang = Staff.wangFang(program);

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void revokingConsentErasesTheResidentAndKeepsTheTickets() throws Exception {
        TicketNumber number = TestResident.numberIn(auntLi.says("5号楼2单元501楼道灯坏了"));
        auntLi.sendsPicture("media-of-a-dark-stairwell");
        await("the picture").until(() -> media().stream().anyMatch(file -> file != null));
        String picture = media().get(0);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.does(TicketAction.RESOLVE, number, "换了新灯泡");
        long resident = id();

        auntLi.event("user_authorization_revoke", "");

        await("nothing is held")
                .until(() -> program.value("select count(*) from resident where open_id = '" + auntLi.openId() + "'")
                        .equals(0L));
        for (String table : List.of(
                "message",
                "delivery",
                "media",
                "service_window",
                "dialog_turn",
                "conversation_wait",
                "ticket_follower")) {
            assertThat(program.value("select count(*) from %s where resident_id = %d".formatted(table, resident)))
                    .as(table)
                    .isEqualTo(0L);
        }
        await("the file is gone").until(() -> !files().contains(picture));
        await("no word is left")
                .until(() -> program.value("select summary from ticket where number = " + number)
                        .equals(""));
        assertThat(program.rows("select place_text, status, category from ticket where number = " + number)
                        .get(0))
                .containsEntry("place_text", "幸福里5号楼2单元")
                .containsEntry("status", "resolved")
                .containsEntry("category", "lighting");
        assertThat(program.value(
                        "select e.note from ticket_event e join ticket t on t.id = e.ticket_id where e.type = 'open' and t.number = "
                                + number))
                .isEqualTo("");
    }

    @Test
    void noColumnKeepsTheNameOrTheNumber() {
        TestResident repairer = TestResident.of(program);
        StaffId zhao = new StaffId(
                (long) program.value("insert into staff (name, role) values ('赵师傅', 'steward') returning id"));
        repairer.says("绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
        TicketNumber own = auntLi.reports("5号楼2单元501楼道灯坏了，我叫闻桂兰，电话13705550177");
        program.bean(PhoneContacts.class)
                .update(new ResidentId(id()), "闻桂兰", "13705550177")
                .block();
        TicketNumber merged = wangFang.registersFor(auntLi.openId(), "facilities", "7号楼", "闻桂兰说长椅断了");
        TestResident neighbour = TestResident.of(program);
        neighbour.says("你好");
        TicketNumber target = wangFang.registersFor(neighbour.openId(), "facilities", "7号楼", "长椅断了");
        TicketRelations relations = program.bean(TicketRelations.class);
        relations
                .merge(merged, wangFang.does(TicketAction.NOTE, merged, "问过闻桂兰").version(), target, wangFang.id())
                .block();
        for (TicketNumber number : List.of(own, target)) {
            program.bean(TicketService.class)
                    .change(
                            number,
                            TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "先找闻桂兰")
                                    .withAssignee(zhao))
                    .block();
            int version = wangFang.does(TicketAction.NOTE, number, "已联系闻桂兰 137 0555 0177")
                    .version();
            relations.tag(number, version, List.of("闻桂兰", "老人"), wangFang.id()).block();
            program.bean(TicketTaskService.class)
                    .add(number, "去闻桂兰家看看", "供电所", null, wangFang.id())
                    .block();
        }
        program.rows("""
                insert into ticket_referral (ticket_id, party, request, answer, staff_id, created_at, expires_at)
                select id, '供电所', '请联系闻桂兰', '闻桂兰没接电话', %d, now(), now() from ticket where number = %s returning id""".formatted(wangFang.id().value(), own));
        repairer.says("接单 " + own);
        repairer.says("进展 " + own + " 闻桂兰不在家");
        repairer.says("我的工单");
        assertThat(columnsWith("闻桂兰")).contains("ticket_task.title", "ticket_event.tags", "message.facts");

        erase();

        assertThat(columnsWith("闻桂兰|137.?0555.?0177|137\\*+0177")).isEmpty();
        assertThat(program.rows("select 1 from ticket where search @@ '桂兰'::tsquery and number in (%s, %s, %s)"
                        .formatted(own, merged, target)))
                .isEmpty();
        assertThat(program.value("select summary || place_text || tags[2] from ticket where number = " + own))
                .asString()
                .as("somebody must still go there")
                .contains("楼道灯坏了", "2单元501", "老人");
        List.of(own, target).forEach(number -> wangFang.does(TicketAction.WITHDRAW, number, "测试结束"));
        program.bean(StaffRepository.class).deactivate(zhao).block();
    }

    @Test
    void whatStaffTypeLaterGoesWhenTheTicketHasEnded() {
        TicketNumber number = auntLi.reports("3号楼2单元501楼道灯坏了");
        erase();
        int version = wangFang.does(TicketAction.ACCEPT, number, "").version();
        program.bean(TicketRelations.class)
                .tag(number, version, List.of("胖婶儿"), wangFang.id())
                .block();

        program.bean(TicketTaskService.class)
                .add(number, "去胖婶儿家看看", "供电所", null, wangFang.id())
                .block();
        wangFang.finishes(number, (long) program.value("select id from ticket_task where title = '去胖婶儿家看看'"), "胖婶儿在家");
        wangFang.does(TicketAction.RESOLVE, number, "给胖婶儿换了灯泡");
        await().until(() -> columnsWith("胖婶儿").isEmpty());
        wangFang.does(TicketAction.NOTE, number, "胖婶儿来道谢");

        await().untilAsserted(() -> assertThat(columnsWith("胖婶儿")).isEmpty());
    }

    @Test
    void anErasedResidentsTicketIsResolvedWithAPhoto() throws Exception {
        auntLi.says("你好");
        TicketNumber number = wangFang.registersFor(auntLi.openId(), "sanitation", "7号楼", "垃圾没人清");
        erase();
        wangFang.does(TicketAction.ACCEPT, number, "");
        assertThat(wangFang.resolves(number, "清走了")).as("without a photo").isFalse();

        wangFang.shows(number, FakeWeChat.JPEG);

        assertThat(wangFang.resolves(number, "清走了")).isTrue();
    }

    @Test
    void otherPeoplesNamesAndNumbersStay() {
        StaffId zhao = new StaffId(
                (long) program.value("insert into staff (name, role) values ('赵师傅', 'steward') returning id"));
        program.bean(StaffContacts.class)
                .savePhones(Map.of(zhao, "13705550190"))
                .block();
        auntLi.says("你好");
        TicketNumber own = wangFang.registersFor(auntLi.openId(), "facilities", "7号楼", "长椅断了，13705550190打不通");
        TestResident neighbour = TestResident.of(program);
        neighbour.says("你好");
        TicketNumber other = wangFang.registersFor(
                neighbour.openId(), "facilities", "7号楼", "找李芳 13705550191，或者 13705550190、13705550192");
        program.bean(TicketService.class)
                .join(own, idOf(neighbour), "找李芳 13705550191")
                .block();
        wangFang.does(TicketAction.NOTE, own, "已联系 13705550191，报修人是 13705550192");
        program.rows(
                "insert into ticket_follower (ticket_id, resident_id, joined_at) select id, %d, now() from ticket where number = %s returning 1"
                        .formatted(id(), other));

        erase();

        assertThat(program.value("select words from ticket where number = " + other))
                .isEqualTo("找李芳 13705550191，或者 13705550190、13705550192");
        assertThat(notesOn(own)).contains("找李芳 13705550191", "已联系 13705550191，报修人是 ××");
        List.of(own, other).forEach(number -> wangFang.does(TicketAction.WITHDRAW, number, "测试结束"));
        program.bean(StaffRepository.class).deactivate(zhao).block();
    }

    private ResidentId idOf(TestResident resident) {
        return new ResidentId(
                (long) program.value("select id from resident where open_id = '" + resident.openId() + "'"));
    }

    private List<Object> notesOn(TicketNumber number) {
        return program
                .rows("select note from ticket_event e join ticket t on t.id = ticket_id where number = " + number)
                .stream()
                .map(row -> row.get("note"))
                .toList();
    }

    private void erase() {
        long resident = id();
        auntLi.event("user_authorization_revoke", "");
        await("erased")
                .until(() -> program.value("select erased_at is not null from resident where id = " + resident)
                        .equals(true));
    }

    /** Searches every column of the database that can hold text. */
    private List<Object> columnsWith(String pattern) {
        Object search = program.value("""
                select string_agg(format('select %%L as found where exists (select from %%I where %%I::text ~ %%L)',
                    table_name || '.' || column_name, table_name, column_name, '%s'), ' union all ')
                from information_schema.columns where table_schema = current_schema() and data_type in ('text', 'json', 'jsonb', 'ARRAY', 'tsvector')""".formatted(pattern));
        return program.rows((String) search).stream()
                .map(row -> row.get("found"))
                .toList();
    }

    /** Columns that may still refer to an erased resident, as a pseudonym. */
    private static final List<String> KEPT = List.of("ticket.resident_id", "survey.resident_id");

    @Test
    void erasureRemovesParticipationDataAndKeepsTheAnonymousVote() {
        auntLi.sendsPicture("media-of-the-works");
        long resident = id();
        Object poll = program.value("""
                with t as (insert into topic (forum, title, description, status, updated_at) values ('bench', '改充电桩', '我家老人', 'proposed', now()) returning id),
                p as (insert into poll (topic_id, question, options, multiple, audience, named, electorate, quorum, majority, closes_at)
                    select id, '改吗', '{改,不改}', false, 'sample', false, 1, 0, 51, now() from t returning id),
                b as (insert into poll_ballot (poll_id, options, source) select id, '{1}', 'chat' from p returning *),
                a as (insert into activity (kind, status, title, venue, starts_at, ends_at, supervisor_id) values ('duty', 'done', '厅', '门口', now(), now(), ME) returning id),
                voted as (insert into poll_voter select poll_id, 'r:ME', ME, id, now() from b),
                drawn as (insert into poll_sample select id, ME, now() from p),
                proposed as (insert into topic_participant (topic_id, role, resident_id, name, at) select id, 'proposer', ME, '李女士', now() from t),
                said as (insert into topic_entry (topic_id, kind, resident_id, content, at) select id, 'for', ME, '我家老人', now() from t),
                shown as (insert into topic_entry (topic_id, kind, content, media_id, at) select t.id, 'minutes', '', m.id, now() from t, media m where resident_id = ME),
                signed as (insert into activity_sign_up (activity_id, resident_id, name, at) select id, ME, '李女士', now() from a),
                shift as (insert into activity_shift (activity_id, day, resident_id, name, status) select id, now()::date, ME, '李女士', 'planned' from a),
                offered as (insert into volunteer values (ME, '李女士', '修家电', true)),
                helped as (insert into volunteer_assignment (resident_id, title, status, at) values (ME, '指导', 'advised', now()))
                select id from p""".replace("ME", String.valueOf(resident)));

        auntLi.event("user_authorization_revoke", "");

        await("nothing is held")
                .until(() -> program.value("select count(*) from resident where open_id = '" + auntLi.openId() + "'")
                        .equals(0L));
        List<String> pointing = program.rows("""
                        select c.conrelid::regclass::text || '.' || a.attname as col from pg_constraint c
                        join pg_attribute a on a.attrelid = c.conrelid and a.attnum = c.conkey[1]
                        where c.contype = 'f' and c.confrelid = 'resident'::regclass""").stream()
                .map(row -> String.valueOf(row.get("col")))
                .filter(column -> !KEPT.contains(column))
                .filter(column -> !program.rows("select 1 from %s where %s = %d"
                                .formatted(column.replaceAll("\\..*", ""), column.replaceAll(".*\\.", ""), resident))
                        .isEmpty())
                .toList();
        assertThat(pointing).as("rows that still point to them").isEmpty();
        assertThat(program.rows("select 1 from poll_ballot where poll_id = " + poll))
                .as("the vote counts")
                .hasSize(1);
        for (String table : List.of("topic", "topic_entry", "topic_participant", "activity_shift", "poll_voter")) {
            assertThat(program.rows("select 1 from %s x where x::text ~ '李女士|我家老人|r:%d,'".formatted(table, resident)))
                    .as(table)
                    .isEmpty();
        }
    }

    @Test
    void resolvingAnErasedResidentsTicketStoresNoMessages() {
        TicketNumber number = auntLi.reports("3号楼2单元501楼道灯坏了");
        long resident = id();
        auntLi.event("user_authorization_revoke", "");
        await("forgotten")
                .until(() -> program.value("select count(*) from resident where open_id = '" + auntLi.openId() + "'")
                        .equals(0L));
        assertThat(program.value("select summary <> '' from ticket where number = " + number))
                .as("somebody must still go there")
                .isEqualTo(true);

        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.writes(number, "师傅在路上");
        wangFang.does(TicketAction.RESOLVE, number, "换了新灯泡");

        await("no word is left")
                .until(() -> program.value("select summary from ticket where number = " + number)
                        .equals(""));
        assertThat(program.value("select count(*) from message where resident_id = " + resident))
                .isEqualTo(0L);
        assertThat(program.value("select with_staff_since is null from resident where id = " + resident))
                .isEqualTo(true);
    }

    @Test
    void unsubscribingSchedulesErasureAndResubscribingCancelsIt() {
        auntLi.says("3号楼2单元楼道灯坏了");
        auntLi.event("unsubscribe", "");
        assertThat(program.value(
                        "select erase_at > now() + interval '6 days' and not followed from resident where id = "
                                + id()))
                .isEqualTo(true);

        auntLi.event("subscribe", "");
        assertThat(program.value("select erase_at is null and followed from resident where id = " + id()))
                .isEqualTo(true);
    }

    /** Each event has its second, and they arrive in the order given. */
    @ParameterizedTest
    @CsvSource({
        "subscribe:2 unsubscribe:1, true",
        "subscribe:1 text:3 unsubscribe:2, true",
        "unsubscribe:1 subscribe:1, true",
        "unsubscribe:2 subscribe:1, false",
        "subscribe:1 unsubscribe:3 text:2, false",
        "subscribe:1 unsubscribe:1, false",
        "subscribe:1 unknown:3 unsubscribe:2, false",
        "subscribe:999999999 unsubscribe:120, false"
    })
    void theLatestEventDecidesWhoFollows(String events, boolean follows) {
        long start = program.bean(Clock.class).instant().getEpochSecond() - 60;
        for (String event : events.split(" ", -1)) {
            String[] parts = event.split(":", -1);
            String xml = parts[0].equals("text")
                    ? auntLi.text("你好", TestResident.nextMsgId())
                    : auntLi.message("event", "<Event>" + parts[0] + "</Event>");
            auntLi.posts(xml.replaceFirst("(?<=<CreateTime>)[0-9]+", String.valueOf(start + Long.parseLong(parts[1]))));
        }

        assertThat(program.value("select followed from resident where id = " + id()))
                .isEqualTo(follows);
        assertThat(program.value("select erase_at is null from resident where id = " + id()))
                .isEqualTo(follows);
    }

    @Test
    void anErasedResidentWhoReturnsGetsANewId() {
        auntLi.says("你好");
        long before = id();
        auntLi.event("user_authorization_cancellation", "");
        await("forgotten")
                .until(() -> program.value("select count(*) from resident where open_id = '" + auntLi.openId() + "'")
                        .equals(0L));

        assertThat(auntLi.says("查进度")).isNotEmpty();
        assertThat(id()).isNotEqualTo(before);
    }

    private long id() {
        return (Long) program.value("select id from resident where open_id = '%s'".formatted(auntLi.openId()));
    }

    private List<String> media() {
        return program.rows("select file from media where resident_id = " + id()).stream()
                .map(row -> (String) row.get("file"))
                .toList();
    }

    private List<String> files() throws Exception {
        Path folder = Path.of(program.property("bandeng.data-dir")).resolve("media");
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
