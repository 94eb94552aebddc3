package org.bandeng.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.TestResident;

/** Plays new residents who report something, each in other words. Every run plays the same reports in the same order. */
final class ReplayedResidents {

    private static final int MAX_ANSWERS = 3;
    private static final List<String> GREETINGS = List.of("你好", "在吗", "物业在不在", "您好，打扰一下", "有人吗");
    private static final List<String> ENDINGS =
            List.of("请看一下", "麻烦了", "好几天了", "快来人吧", "请处理", "昨天就这样", "帮忙看看", "邻居也说了", "辛苦安排下", "挺长时间了", "早上发现的");
    private static final List<String> FOLLOW_UPS = List.of("谢谢", "查进度", "好的，辛苦了", "怎么还没人来，催一下", "行，等你们消息");

    private static final List<String> REPORTS =
            shuffled(DialogRelease.read(Path.of("dialogs").toAbsolutePath()).scripts().ticketScripts().stream()
                    .filter(script -> script.asksForPlace() && !script.head().interrupts())
                    .flatMap(script -> script.head().examples().stream())
                    .toList());

    private final List<String> places;
    private final AtomicInteger begun = new AtomicInteger();

    /** Posts a resident's words and returns the reply. */
    interface Webhook {
        String post(TestResident resident, String words) throws IOException;
    }

    ReplayedResidents(List<String> places) {
        this.places = shuffled(places);
    }

    /** The dearest kind of message: a new resident reports something with its place. */
    void firstReport(Webhook webhook) throws IOException {
        int i = begun.getAndIncrement();
        webhook.post(TestResident.at(""), pick(places, i) + " " + report(i));
    }

    /** Of four conversations, one begins with a greeting, one gives its place when asked, and two go on after the receipt. */
    void conversation(Webhook webhook) throws IOException {
        int i = begun.getAndIncrement();
        TestResident resident = TestResident.at("");
        if (i % 4 == 0) {
            webhook.post(resident, pick(GREETINGS, i));
        }
        String reply = webhook.post(resident, (i % 4 == 1 ? "" : pick(places, i) + " ") + report(i));
        for (int answers = 0; answers < MAX_ANSWERS && !Replies.isReceipt(reply); answers++) {
            reply = webhook.post(
                    resident, reply.contains("一起关注") ? "不是" : reply.contains("\n1") ? "1" : pick(places, i));
        }
        if (i % 4 >= 2) {
            webhook.post(resident, pick(FOLLOW_UPS, i));
        }
    }

    void fire(Webhook webhook) throws IOException {
        webhook.post(TestResident.at(""), pick(places, begun.getAndIncrement()) + " 楼道里着火了");
    }

    private static String report(int i) {
        return pick(REPORTS, i) + "，" + pick(ENDINGS, i);
    }

    private static String pick(List<String> all, int i) {
        return all.get(i % all.size());
    }

    private static List<String> shuffled(List<String> all) {
        List<String> copy = new ArrayList<>(all);
        Collections.shuffle(copy, new Random(1));
        return copy;
    }
}
