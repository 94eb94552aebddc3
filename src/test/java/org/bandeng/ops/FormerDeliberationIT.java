package org.bandeng.ops;

import java.io.IOException;
import java.time.Clock;
import org.bandeng.ops.backup.EarlierReleasesIT;
import org.bandeng.ops.backup.ReleaseSample;
import org.bandeng.ops.backup.SampleStores;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates an office of the first release in the middle of a meeting, a ballot, a duty list and works, and goes on with them. */
@Tag(Tags.UPDATES)
class FormerDeliberationIT {

    /** Rows in that release's tables, besides those of the sample. */
    private static final String UNDER_WAY = """
            insert into remark (occasion_id, position, kind, words, outcome, answer, at)
            select id, position, r.kind, words, outcome, answer, now() from occasion, (values
                (1, 'remark', '老周：杆子太高', 'answered', '降半米'), (2, 'remark', '王姐：南墙没有太阳', null, ''),
                (1, 'option', '装在南墙', null, '')) r(position, kind, words, outcome, answer) where number = 110;
            update occasion set monthly = true where number = 111;
            insert into works_check select id, 4, '油漆', now()::date + 20 from works;
            insert into roster (name, venue, tasks, starts, ends, days, created_at)
            values ('会客厅值班', '会客厅', '开门', '9:00', '11:00', '{1,2,3,4,5,6,7}', now());
            insert into roster_member select r.id, p.id, now() from roster r, resident p where open_id like 'oSamplewu%';
            insert into occasion (number, kind, title, venue, starts_at, ends_at, status, code, roster_id, created_at)
            select number, 'duty', name, venue, day, day + interval '2 hours', status, '0' || number, id, now()
            from roster, (values (120, 'planned'), (121, 'planned'), (122, 'cancelled')) d(number, status),
                lateral (select now() + (number - 117) * interval '1 day' as day) planned;
            insert into attendance (occasion_id, resident_id, status, at)
            select o.id, m.resident_id, 'signed_up', now() from occasion o join roster_member m using (roster_id)""";

    private static SampleStores stores;
    private static TestProgram program;

    @BeforeAll
    static void update() throws Exception {
        stores = new SampleStores();
        sample().loadInto(stores);
        sample().revertCommonFiles(stores);
        stores.execute(UNDER_WAY);
        program = EarlierReleasesIT.start(sample(), stores);
        play("await select count(*) from job where name like 'former-%' and due_at < '2000-01-01' => [0]");
    }

    @AfterAll
    static void stop() throws Exception {
        program.close();
        stores.close();
    }

    @Test
    void theChairSettlesNumberedRemarks() throws Exception {
        play("""
                await select count(*) from message where notice = 'meeting-started' => [1]
                says chair 答 1 再降一点 => 已经有着落了
                says chair 答 2 挪到东墙 => 第 2 条答复了
                says chair 举手 1 赞成3 => 选项 1（装在南墙）：赞成 3，反对 0
                says chair 散会 => 散会了
                says chair 立议题 1 => 没有在开的会
                says chair 开板凳会 5号楼 廊柱怎么用 => 开会了：廊柱怎么用
                says chair 记 张阿姨：楼道灯太暗 => 记下第 1 条
                says chair 大家都说要抓紧 => 记进纪要了
                says chair 记一下：老周：想加一排长椅 => 记下第 2 条
                says chair 记 地砖松了 => 记下第 3 条
                says chair 选项 换感应灯 => 选项 1：换感应灯
                says chair 举手 1 赞成5 => 赞成 5
                says chair 举手 １ 同意8 不同意1 弃权2 => 赞成 8，反对 1，弃权 2
                says chair 举手 2 赞成8 => 没有选项 2
                says chair 答 1 => 没看懂
                says chair 签到 张阿姨、老周 => 到了 2 位
                says chair 立单 1 => 第 1 条立了工单
                says chair 立单 1 => 已经有着落了
                says chair 立议题 2 => 第 2 条立了议题
                taps li remark-answer:3:不修了 => 没有在开的会
                sql select status from topic where title = '想加一排长椅' => [open]
                says chair 散会 => 还有 1 条没有着落 => 3. 地砖松了
                says chair 散会 => 散会了
                sql select content from topic_entry => 换感应灯：赞成 8，反对 1，弃权 2 => 长椅 → 议题 => 没有太阳 → 挪到东墙""");
    }

    @Test
    void aBallotThatWasOpenDecidesItsTopic() throws Exception {
        play("""
                sql select count(*) from message where content like '投好了%' => [0]
                says he 投票 11 1
                post /inbox/topics/11/ballot/electorate electorate=10
                sql update job set due_at = 'epoch' where name = 'poll-close' returning name
                await select status || decision from topic where id = 11 => decided表决通过：装。应投 10 票，实投 3 票""");
    }

    @Test
    void onlyABallotThatPassesDecides() throws Exception {
        String ballot = "post /inbox/topics/${topic}/ballot note=请投票&secret=true&quorum=50&electorate=2&until=${soon}&";
        String vote = "post /inbox/topics/${topic}/ballot/votes home=3号楼2单元&room=301&choice=";
        String close = "post /inbox/topics/${topic}/poll/count close=true";
        String state = "await select status || string_agg(content, '') || decision from topic t"
                + " join topic_entry on topic_id = t.id where t.id = ${topic} group by t.id => ";
        play(String.join(
                "\n",
                "post /inbox/topics title=涨停车费&forum=neighbours-council&place=幸福里",
                "remember topic /inbox/topics/([0-9]+)",
                ballot + "kind=measures&options=每月涨十元",
                close,
                state + "[open => 这次不算数",
                ballot + "kind=measures&options=每月涨十元",
                vote + "2",
                close,
                state + "[open => 表决没有通过",
                ballot + "kind=score&options=涨五元|不涨",
                vote + "1:5 2:3",
                close,
                state + "[decided => 表决通过：涨五元。"));
    }

    @Test
    void aMonthlyMeetingIsPlannedAgain() throws Exception {
        play("""
                post /inbox/occasions title=月度议事&place=幸福里&venue=凉亭&day=${soon}&from=19:00&to=20:00&monthly=on => 只记成文字
                sql select count(*) from job where name = 'former-monthly' => [2]
                sql update former_reference set value = '1577876400 凉亭' where kind = 'monthly' returning key
                sql update job set due_at = 'epoch' where name = 'former-monthly' returning name
                await select title from topic where to_char(meeting_at at time zone 'Asia/Shanghai', 'DD HH24') = '01 19' => 月度议事 => 养犬公约""");
    }

    @Test
    void aDayOfADutyListIsCancelledOrConfirmed() throws Exception {
        play("""
                sql select id from resident where open_id like 'oSamplewu%'
                remember wu ([0-9]+)
                post /inbox/occasions/120/cancel note=会客厅刷墙 => 200 /inbox/activities/ => 会客厅刷墙
                post /inbox/occasions/121/attended resident=${wu}
                post /inbox/occasions/121/open note= => 只记成文字
                sql select status from activity_shift order by day => [cancelled, confirmed, cancelled]
                sql select facts ->> 'note' from message where notice = 'former-shift-cancelled' and resident_id = ${wu} => [会客厅刷墙]
                says wu 接班 120 => 没有记上
                says guo 报名 119 => 没有记上
                says guo 报名 119 楼道着火了 => 打 119
                post /inbox/rosters/1/plan note= => 不用再排班了""");
    }

    @Test
    void watchersAreAskedOnTheDayOfACheck() throws Exception {
        play("""
                post /inbox/works/101/check day=2020-01-01&note=焊缝 => 要查
                await select facts ->> 'text' from message where notice = 'former-works-check' => [焊缝]
                await select count(*) from job where name = 'former-works-checks' and due_at > '2021-01-01' => [1]
                sql select value from former_reference where kind = 'works'
                remember works ([0-9]+)
                taps he works-finding:${works}:52 => 登记好了
                sql select count(*) from ticket where summary like '%焊缝：有问题%' => [1]
                post /inbox/works title=换水管&place=幸福里&venue=东门&contractor=安达&starts=${today}&ends=${soon} => 只记成文字
                remember works /inbox/activities/([0-9]+)
                post /inbox/works/${works}/check day=${soon}&note=接头 => 不会去问谁""");
    }

    private static ReleaseSample sample() throws IOException {
        return ReleaseSample.all().get(0);
    }

    private static void play(String story) throws IOException, InterruptedException {
        new SampleStory(program.address(), program.bean(Clock.class), stores, sample().pairs(ReleaseSample.VALUES))
                .play(story.lines().toList());
    }
}
