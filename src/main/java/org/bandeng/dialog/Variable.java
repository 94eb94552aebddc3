package org.bandeng.dialog;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A built-in variable that scripts can use without asking a question.
 *
 * @param name as in {@code {ticket.number}}
 * @param from what sets it: a step, an event or {@code always}
 * @param longest the maximum length in characters, used to check message lengths
 * @param values the possible non-empty values; an empty list allows any
 * @param means a description for authors
 */
public record Variable(String name, ValueType type, String from, int longest, List<String> values, String means) {

    /** The maximum characters in a ticket list. At three bytes each, this leaves room for a sentence within WeChat's 2048 bytes. */
    public static final int MAX_LIST_LENGTH = 560;

    /** The maximum characters in an office's answer about costs or being at home. It shares a message with other sentences. */
    public static final int MAX_OFFICE_ANSWER_LENGTH = 100;

    private static final Map<String, Variable> ALL = new LinkedHashMap<>();

    static {
        registerGlobal("request", ValueType.TEXT, 60, "居民开头说的话");
        registerGlobal("note", ValueType.TEXT, 60, "居民没发照片、改用文字说的话");
        registerGlobal("located", ValueType.FLAG, 2, "开头的话里是不是已经说清了地点");
        registerGlobal("today", ValueType.FLAG, 2, "开头说的事没有危险，但今天就得有人管，例如 消防通道被堵");
        registerGlobal("vague", ValueType.FLAG, 2, "开头的话只说了是什么事，没说怎么了，例如 停车的事");
        registerGlobal("community.name", ValueType.TEXT, 20, "社区的名字");
        registerGlobal("resident.home", ValueType.TEXT, 40, "居民登记的住址，没登记是空的");
        registerGlobal("office.open", ValueType.FLAG, 2, "现在是不是上班时间");
        registerGlobal("office.hours", ValueType.TEXT, 40, "上班时间，例如 工作日 9:00–12:00、14:00–17:30；社区还没确认过是空的");
        registerGlobal("office.next", ValueType.TEXT, 20, "下一次上班的时间，例如 明天9:00；社区还没确认过上班时间是空的");
        registerGlobal("office.phone", ValueType.TEXT, 30, "社区的电话，没填是空的");
        registerGlobal("office.night_phone", ValueType.TEXT, 30, "值班电话：“夜里急修找谁”里的号码，没有就是社区的电话，都没填是空的");
        registerGlobal("now", ValueType.TEXT, 20, "现在，例如 2026-11-24T20:15");
        registerGlobal("hour", ValueType.NUMBER, 2, "现在几点，0 到 23");
        registerGlobal("weekday", ValueType.NUMBER, 1, "今天星期几，1 到 7");
        register("ticket", "ticket.number", ValueType.TEXT, 12, "编号");
        register("ticket", "ticket.office", ValueType.TEXT, 30, "负责的单位");
        register("ticket", "ticket.spoken_office", ValueType.TEXT, 30, "居民怎么叫这个单位，例如 物业；话里的 ticket.office 也这么说");
        register("ticket", "ticket.title", ValueType.TEXT, 20, "是什么事");
        register("ticket", "ticket.category", ValueType.TEXT, 41, "类别，是脚本的名字，例如 lighting");
        register("ticket", "ticket.subject", ValueType.TEXT, 20, "居民说的是哪样东西，按脚本的 subjects 叫，例如 马桶；认不出就是 ticket.title");
        register("ticket", "ticket.due", ValueType.TEXT, 20, "最晚什么时候要有下一步，例如 明天上午；办完了是空的");
        register("ticket", "ticket.done", ValueType.TEXT, 20, "最晚什么时候办好，例如 后天中午；办完了是空的");
        register("ticket", "ticket.place", ValueType.TEXT, 40, "在哪里，没说是空的");
        register("ticket", "ticket.plate", ValueType.TEXT, 40, "车牌，没说是空的");
        register("ticket", "ticket.bay", ValueType.TEXT, 40, "车位号，没说是空的");
        register("ticket", "ticket.charger", ValueType.TEXT, 40, "充电桩或插口的编号，没说是空的");
        register("ticket", "ticket.late", ValueType.FLAG, 2, "已经过了时限");
        register("ticket", "ticket.fresh", ValueType.FLAG, 2, "登记还不到半小时");
        register("ticket", "ticket.today", ValueType.FLAG, 2, "是当天要办的事");
        register("ticket", "ticket.unattended", ValueType.FLAG, 2, "是当天要办的事，可今天没人能接单了");

        register("ticket", "ticket.needs_phone", ValueType.FLAG, 2, "刚开的单要进屋修，没有居民的电话，以前也没问过");
        register("ticket", "ticket.assignee", ValueType.TEXT, 20, "接单的人，还没人接是空的");
        register(
                "ticket",
                "ticket.cost",
                ValueType.TEXT,
                MAX_OFFICE_ANSWER_LENGTH,
                "这类事收不收钱（routing.yaml 的 answers），没写是空的");
        register(
                "ticket",
                "ticket.be_at_home",
                ValueType.TEXT,
                MAX_OFFICE_ANSWER_LENGTH,
                "这类事家里要不要留人（routing.yaml 的 answers），没写是空的");
        register("ticket", "ticket.told", ValueType.FLAG, 2, "开急单或当天办的单时，和报了急事的居民再说话时：有没有人接了，或者能发消息叫到");
        register("ticket", "ticket.line", ValueType.TEXT, 120, "这张工单办到哪一步，一句话");
        registerEnum(
                "ticket",
                "ticket.status",
                "opened dispatched accepted in-progress waiting resolved closed withdrawn merged",
                "状态");
        register("ticket: find", "tickets", ValueType.TEXT, MAX_LIST_LENGTH, "居民的工单，一行一张");
        register("ticket: find", "tickets.count", ValueType.NUMBER, 2, "有几张");
        register("ticket: find", "tickets.open", ValueType.NUMBER, 2, "还没办完的有几张");
        register("offer to join", "similar.number", ValueType.TEXT, 12, "邻居那张工单的编号");
        register("offer to join", "similar.line", ValueType.TEXT, 120, "邻居那张工单的一行说明");
        register("look up", "answer", ValueType.TEXT, 370, "查到的回答，没查到是空的");
        register("look up", "answer.source", ValueType.TEXT, 60, "回答的出处");
        register(
                "look up",
                "answer.estate",
                ValueType.TEXT,
                20,
                "按哪个小区查的，是它的编号：地点只说到这个小区，就等于 place。只有一个小区，或者不知道是哪一个，就是空的");
        register("look up", "answer.complete", ValueType.FLAG, 2, "居民只是问，没说哪里有事，本小区的资料也答上了");
        register("look up", "answer.needs_estate", ValueType.FLAG, 2, "各小区的回答不一样，又不知道居民问的是哪一个");
        register("cancel", "cancelled", ValueType.TEXT, 20, "取消了什么，没有就是空的");
        register("cancel", "cancelled.request", ValueType.FLAG, 2, "取消的是要登记的事");
        register("rate", "low", ValueType.FLAG, 2, "分数低，居民不满意");
        register("ticket: reopen", "reopened", ValueType.FLAG, 2, "真的重新打开了");
        register("ticket: withdraw", "withdrawn", ValueType.FLAG, 2, "真的撤回了");
        register("work", "done", ValueType.FLAG, 2, "真的办成了");
        registerEnum(
                "work",
                "lacks",
                "photo part words mention away",
                "为什么没办成：photo 没有现场照片、part 别的单位那一份没办完、words 没有能选的原因或者一句话、mention 说给居民的话里有 @、away 要转给的同事请假了；别的是空的");

        register("on: invited", "staff.name", ValueType.TEXT, 20, "邀请码是给谁的，邀请码不对就是空的");
        register("on: invited", "bound", ValueType.FLAG, 2, "以前已经绑定过了");
        registerEnum(
                "on: work",
                "command",
                "list accept accept-first decline hand-over start note wait-resident wait-parts wait-office photo resolve explain tell-resident",
                "要办什么：list 看任务、accept 接单、accept-first 还没接单就要办别的、decline 退回、hand-over 转给别人、start 开始、note 写进展、wait-resident 等居民、wait-parts 等配件、wait-office 等别的单位、photo 发来一张照片、resolve 办结、explain 办不了、tell-resident 给居民捎话");
        register("on: work", "said", ValueType.TEXT, 300, "编号后面说的话，没说就是空的");
        register("on: work", "picture", ValueType.TEXT, 12, "发来的照片，没发就是空的");
        register("on: work", "reasons", ValueType.TEXT, 400, "办不了时可以选的原因（routing.yaml 的 reasons），一行一条，前面有数字");
        registerEnum(
                "on: english",
                "english.step",
                "greeting thanks report alarm update note picture status person rating remark reopen",
                "写英文的居民做了什么（工单已经开好、改好）：greeting 打招呼、thanks 道谢、report 报事、alarm 报危险、update 补了地点或类别、note 补充、picture 照片、status 查进度、person 找人、rating 打分、remark 办结后的话、reopen 没修好");
        register("on: scanned", "home", ValueType.TEXT, 40, "二维码所在的楼道");
        register("on: called-off", "asking", ValueType.FLAG, 2, "紧急情况的对话还没谈完");
        register("on: voice", "inside", ValueType.FLAG, 2, "正在回答别的问题");
        registerEnum(
                "on: follow-up",
                "reply",
                "mark choice done undone urge cancel correct category question anonymous words picture"
                        + " visit-time complain today reworded detail",
                "居民的回话：mark 打分、choice 选了一件、done 好了、undone 没好、urge 催、cancel 不报了、correct 说错了、category 说错了是什么坏了（类别已经改好）、question 问办单的人、anonymous 别说是我、words 别的话、picture 照片、"
                        + "visit-time 什么时候方便、complain 不满（已经标给工作人员）、today 等不了（已经改成当天办）、reworded 不再出现（以前的脚本里有）、detail 补充情况");
        registerEnum(
                "on: ticket-question",
                "asks",
                "registered when who cost be-at-home notify privacy",
                "居民问这张单的什么：registered 登记了吗、when 什么时候来、who 谁来、cost 收不收钱、be-at-home 要不要留人、notify 办好了通不通知、privacy 别人知不知道是谁反映的");
        registerEnum(
                "on: emergency-reply",
                "wants",
                "more hurry advice called",
                "报了危险以后又说的话：more 新情况、hurry 催、advice 问怎么办、called 说已经打了电话");
        registerEnum(
                "on: emergency",
                "alarm",
                "fire gas electric suicide injury lift crime manhole collapse water drowning missing help",
                "哪种危险");
        registerEnum(
                "on: emergency",
                "need",
                "no-breathing unconscious choking bleeding bite burn seizure sudden-illness poisoning life-support"
                        + " cannot-move food-or-medicine locked-door oil-fire put-out trapped flood garage go-back-in"
                        + " others-inside find-valve cut-power use-switch force-door lift-drops child-at-window jumper"
                        + " where-to-search confront cannot-call meet-rescuers rescuers-here company-number"
                        + " bell-unanswered call-failed blocked-rescue childbirth chemical locked-car hanging",
                "居民需要哪方面的指点，拿不准是空的；每一种的意思见 emergency-cards.yaml");
        register("on: emergency", "called", ValueType.FLAG, 2, "居民说过已经打了 119、120 或 110");
    }

    private static void registerGlobal(String name, ValueType valueType, int longest, String means) {
        register("always", name, valueType, longest, means);
    }

    private static void register(String from, String name, ValueType valueType, int longest, String means) {
        ALL.put(name, new Variable(name, valueType, from, longest, List.of(), means));
    }

    private static void registerEnum(String from, String name, String values, String means) {
        ALL.put(name, new Variable(name, ValueType.TEXT, from, 20, List.of(values.split(" ")), means));
    }

    /** Returns all variables by name. */
    public static Map<String, Variable> all() {
        return Collections.unmodifiableMap(ALL);
    }

    /** Finds a variable by name. */
    public static Optional<Variable> of(String name) {
        return Optional.ofNullable(ALL.get(name)).or(() -> Optional.ofNullable(FormerVariables.BY_NAME.get(name)));
    }

    /** Returns today's variables, and those that only the first release's scripts use. */
    public static List<Variable> withFormer() {
        return Stream.concat(ALL.values().stream(), FormerVariables.ALL.stream())
                .toList();
    }
}
