package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.dialog.yaml.DialogFileStore;
import org.bandeng.nlu.Analysis;
import org.bandeng.ops.backup.EarlierReleasesIT;
import org.bandeng.ops.backup.ReleaseSample;
import org.bandeng.ops.backup.SampleStores;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Updates an office that has changed every script with the first release's steps and events, and has written one of its own. */
@Tag(Tags.UPDATES)
class FormerScriptsIT {

    private static final List<String> CHANGED = List.of("bench", "bench-line", "propose", "unsure", "watch");

    private static final String OWN = """
            dialog: whats-on
            title: 最近的事
            purpose: 一次看完议题和活动。
            owner: 居委会
            start: [小区动态]
            steps:
              - bench: topics
              - bench: line
                note: 活动
              - say: "{topics.count} 件在议：{bench.reply}"
            """;

    private static final String ASKS_BACK = """
            dialog: vote-again
            title: 改票
            purpose: 先念一遍再投。
            owner: 居委会
            start: [反悔]
            steps:
              - set: which
                to: '"11"'
              - ask: vote
                accept: text
                label: 投哪个
                text: 您投哪个？
              - confirm: 您投“{vote}”，对吗？
              - bench: vote
                number: which
                note: "{vote}"
              - say: 办完了。
            """;

    private static final String STORY = """
            says li 议题 => 正在议的事 => 议题 11 装充电桩
            says li 附议 13 => 您家附议
            says li 附议 13 => 已经附议过了
            says li 撤回议题 13 => 不能撤回
            says zhou 撤回议题 13 => 撤回了
            taps he topic:rate:12:2 => 哪里没办好
            says he 事先没有跟大家商量 => 已经交给召集人
            sql select content from topic_entry where topic_id = 12 and kind = 'feedback' => 事先没有跟大家商量
            says he 投票 11 => 您怎么投 => 2. 不装
            says he 2 => 投好了：不装
            sql select count(*) from dialog_turn where concat(inputs, trace, state) ~ 'ballot.choice|"vote"|vote =' => [0]
            sql update job set due_at = 'epoch' where name = 'former-vote-reply' returning name => [former-vote-reply]
            await select count(*) from message where content like '%投好了%' => [0]
            says he 反悔 => 投哪个
            says he 先装两个试试 => 您投“先装两个试试”，对吗
            says he 对 => 办完了
            sql update job set due_at = 'epoch' where name = 'former-vote-reply' returning name
            await select coalesce(string_agg(content, ''), 'none') from message where content like '%先装两个试试%' => [none]
            sql select count(*) from dialog_turn where concat(inputs, trace, state) like '%先装两个试试%' => [0]
            says wu 我想议 把空花廊改成充电桩 => 交给谁来议
            says wu 1 => 这样提可以吗
            says wu 可以 => 提好了
            sql select status from topic where description = '把空花廊改成充电桩' => [proposed]
            says li 报名 101 2 => 居委会：报上了
            taps he works:bad:101:3 => 您看到什么问题
            says he 排水沟里全是碎渣 => 拍张照片
            says he 没有 => 登记好了
            sql select count(*) from ticket where summary like '%排水沟里全是碎渣%' => [1]
            says li 取消报名 101 => 给您退掉了
            says li 小区动态 => 件在议 => 便民服务日
            says sun ${doubtful} => 您说的是哪一件 => 都不是
            says sun 1 => ？
            """;

    @Test
    void changedAndOwnScriptsGoOnRunning() throws Exception {
        ReleaseSample sample = ReleaseSample.all().get(0);
        try (SampleStores stores = new SampleStores()) {
            sample.loadInto(stores);
            sample.revertCommonFiles(stores);
            Map<String, String> shipped = sample.shipped();
            for (String name : CHANGED) {
                DialogFileStore.save(
                        stores.dialogs(),
                        name + ".yaml",
                        shipped.get(name + ".yaml")
                                .replace("owner: 社区服务中心", "owner: 居委会")
                                .replace("\"{bench.reply}", "\"居委会：{bench.reply}"));
            }
            DialogFileStore.save(stores.dialogs(), "whats-on.yaml", OWN);
            DialogFileStore.save(stores.dialogs(), "vote-again.yaml", ASKS_BACK);

            try (TestProgram program = EarlierReleasesIT.start(sample, stores)) {
                DialogRelease release = program.bean(PublishedDialogs.class).release();
                Map<String, String> values = sample.pairs(ReleaseSample.VALUES);
                values.put("doubtful", doubtful(release));

                new SampleStory(program.address(), program.bean(Clock.class), stores, values)
                        .play(STORY.lines().toList());
                assertThat(ScriptChecker.checkChanged(
                                        release.scripts(),
                                        Set.of(
                                                "ballot",
                                                "bench",
                                                "bench-line",
                                                "propose",
                                                "unsure",
                                                "watch",
                                                "whats-on"))
                                .problems())
                        .isEmpty();
            }
        }
    }

    /** Which report is in doubt changes with the models. */
    private static String doubtful(DialogRelease release) {
        List<String> things = List.of("树枝", "垃圾", "电动车", "狗", "路灯", "车位", "水管", "电梯");
        return things.stream()
                .flatMap(one -> things.stream().map(other -> one + "旁边的" + other + "没人管"))
                .filter(words -> {
                    List<Analysis.Guess> guesses = release.understanding().categories(words);
                    return !guesses.get(0).isSure() && guesses.get(1).probability() > 0.3;
                })
                .findFirst()
                .orElseThrow();
    }
}
