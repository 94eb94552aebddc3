package org.bandeng.dialog.yaml;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.ReplyPart;

/**
 * Defines which keys are allowed where in a script. The parser and the JSON Schema are both derived from it, so they stay
 * consistent.
 */
final class Grammar {

    /** The type of a key's value. */
    enum Shape {
        TEXT,
        /** One text or a list of them. */
        TEXTS,
        FLAG,
        NUMBER,
        /** A slot name. */
        SLOT,
        /** A typed expression. */
        EXPRESSION,
        /** A list of steps. */
        STEPS,
        /** A list of questions. */
        QUESTIONS,
        /** Options of a choice, by key. */
        OPTIONS,
        /** No value. */
        NOTHING,
        /** One of a few words. */
        WORD
    }

    /**
     * A key of a script.
     *
     * @param words the allowed values; an empty list allows any
     * @param means a description for authors
     */
    record Key(String name, Shape shape, boolean required, List<String> words, String means) {}

    /** The syntax of a step. Its first key is its name. */
    record Form(String name, List<Key> keys) {
        List<String> names() {
            return keys.stream().map(Key::name).toList();
        }
    }

    static final List<String> SLOT_TYPES =
            List.of("text", "yes-no", "number", "phone", "time", "place", "image", "location", "rating", "ticket");
    static final List<String> PART_KINDS =
            Arrays.stream(ReplyPart.Kind.values()).map(ReplyPart.Kind::code).toList();

    static final List<String> TICKET_ACTIONS = List.of("open", "add", "locate", "urge", "reopen", "withdraw", "find");

    static final List<String> WORK_ACTIONS = List.of(
            "find",
            "list",
            "accept",
            "decline",
            "hand-over",
            "start",
            "note",
            "wait-resident",
            "wait-parts",
            "wait-office",
            "photo",
            "resolve",
            "explain",
            "tell-resident");

    /** Assignee commands that require a note. */
    static final List<String> ACTIONS_REQUIRING_NOTE = List.of(
            "decline",
            "hand-over",
            "note",
            "wait-resident",
            "wait-parts",
            "wait-office",
            "resolve",
            "explain",
            "tell-resident");

    /** Events that must have a script. Otherwise residents could get no reply. */
    static final List<String> REQUIRED_EVENTS = List.of(
            "subscribe",
            "scanned",
            "not-understood",
            "unsupported",
            "voice",
            "stray-picture",
            "survey",
            "ticket-number",
            "follow-up",
            "which-ticket",
            "emergency",
            "emergency-reply",
            "called-off",
            "with-staff",
            "person",
            "cancel",
            "help",
            "progress",
            "address",
            "invited",
            "work");

    /** All events, including the optional ones, for which other scripts can reply. */
    static final List<String> EVENTS = Stream.concat(
                    REQUIRED_EVENTS.stream(), Stream.of("thanks", "ticket-question", "english"))
            .toList();

    static final List<Key> SCRIPT = List.of(
            requiredKey("dialog", Shape.TEXT, "名字，英文小写加短横；文件名和它一样"),
            requiredKey("title", Shape.TEXT, "给人看的名字"),
            requiredKey("purpose", Shape.TEXT, "这份脚本是干什么的"),
            requiredKey("owner", Shape.TEXT, "谁负责维护"),
            key("start", Shape.TEXTS, "居民只发这个词就开始"),
            key("interrupts", Shape.FLAG, "在别的对话中间也能用这些词打断"),
            words("on", Shape.TEXTS, EVENTS, "发生什么事的时候开始"),
            key("examples", Shape.TEXTS, "居民会怎么说；机器照着学，开工单的脚本必须有"),
            key("english examples", Shape.TEXTS, "居民用英文会怎么说，用来分类"),
            key("in passing", Shape.FLAG, "居民常在别的事里顺口提到它；一句话里有几件事时，不把它单独拆出来"),
            key("confidential", Shape.FLAG, "这类工单不放进公开数据（Open311），例如对邻居的投诉"),
            key("spreads", Shape.TEXTS, "说到这些词时，一个原因会让整个小区都有人来报，例如 停电；找同一件事时看整个小区，别的只看同一处"),
            key("subjects", Shape.TEXTS, "这类事常说到的东西，一行一样，叫法用空格隔开，例如 座椅 长椅 凳子；说的不是同一样，就不问是不是同一件事"),
            key("about", Shape.TEXTS, "居民后来提起这件事会用的词，例如 灯"),
            requiredKey("steps", Shape.STEPS, "一步一步怎么谈"));

    static final List<Form> STEPS = List.of(
            form(
                    requiredKey("say", Shape.TEXTS, "说一句话；写几种说法就轮流用"),
                    words(
                            "as",
                            Shape.WORD,
                            PART_KINDS,
                            "这句话是做什么的，回复按这个顺序排：danger 保命的话、answer 回答、receipt 办了什么、promise 答应以后告诉居民、hint 太长就不说的话、advice 来人之前怎么办、lead-in 引出问题的话、question 顺口一问、links 末尾的链接；不写就看它在脚本里的位置")),
            form(
                    requiredKey("ask", Shape.SLOT, "问一个问题，答案记在这个名字下面"),
                    words("accept", Shape.WORD, SLOT_TYPES, "要哪种答案；不写就是 text"),
                    requiredKey("text", Shape.TEXTS, "怎么问"),
                    key("label", Shape.TEXT, "用一个词说明问的是什么，改答案时用"),
                    key("again", Shape.TEXTS, "没答对时怎么再问：第一次、第二次、第三次"),
                    key("optional", Shape.FLAG, "可以不答"),
                    key("sentence", Shape.FLAG, "accept: text 别人要看的话，只有数字和符号不算"),
                    key("min", Shape.NUMBER, "accept: number 最小多少"),
                    key("max", Shape.NUMBER, "accept: number 最大多少"),
                    key("unit", Shape.TEXT, "accept: number 的单位，例如 天"),
                    words("when", Shape.WORD, List.of("past", "future", "any"), "accept: time 要过去还是将来的时间"),
                    key("home", Shape.FLAG, "accept: place 没说地点时用不用登记的住址；不写就是 true"),
                    key("if needed", Shape.FLAG, "accept: place 先登记：只有话很短又没说在哪里，或者分不清是哪个小区，才问"),
                    key("estate only", Shape.FLAG, "accept: place 知道是哪个小区就够了，不再问楼号")),
            form(
                    requiredKey("choose", Shape.SLOT, "从几个里选一个"),
                    requiredKey("text", Shape.TEXTS, "怎么问"),
                    requiredKey("options", Shape.OPTIONS, "有哪些可选，2 到 9 个"),
                    key("label", Shape.TEXT, "用一个词说明选的是什么"),
                    key("again", Shape.TEXTS, "没答对时怎么再问"),
                    key("optional", Shape.FLAG, "可以不选")),
            form(
                    requiredKey("hear", Shape.SLOT, "不问，只从居民自己说的话里听；没说就是空的"),
                    words("accept", Shape.WORD, SLOT_TYPES, "要听哪种；不写就是 text，由别的脚本给"),
                    key("options", Shape.OPTIONS, "几样里的哪一样，2 到 9 个"),
                    key("label", Shape.TEXT, "用一个词说明是什么"),
                    words("when", Shape.WORD, List.of("past", "future", "any"), "accept: time 要过去还是将来的时间"),
                    key("home", Shape.FLAG, "accept: place 没说地点时用不用登记的住址；不写就是 true")),
            form(
                    requiredKey("fill", Shape.TEXTS, "一句话问齐几样；答了几样算几样，缺的再一样一样问"),
                    requiredKey("questions", Shape.QUESTIONS, "是哪几样：ask 或者 choose")),
            form(requiredKey("confirm", Shape.TEXTS, "念一遍请居民过目；不对可以只改一样")),
            form(
                    requiredKey("when", Shape.EXPRESSION, "条件，例如 lamp == \"street\""),
                    requiredKey("then", Shape.STEPS, "成立时做什么"),
                    key("otherwise", Shape.STEPS, "不成立时做什么")),
            form(requiredKey("set", Shape.SLOT, "记下一个值"), requiredKey("to", Shape.EXPRESSION, "值")),
            form(
                    words(
                            "ticket",
                            Shape.WORD,
                            TICKET_ACTIONS,
                            "工单：open 开、add 补充、locate 记下问到的地点、urge 催、reopen 重新打开、withdraw 撤回、find 查"),
                    key("summary", Shape.TEXT, "open：写给去办的人看"),
                    key("urgent", Shape.FLAG, "open：要马上去人"),
                    key("note", Shape.TEXT, "add、urge、reopen、withdraw：记进工单的话"),
                    key("number", Shape.SLOT, "add、urge、reopen、withdraw：哪张工单；不写就是刚说到的那张")),
            form(
                    words(
                            "work",
                            Shape.WORD,
                            WORK_ACTIONS,
                            "办单的人做的：find 找一张、list 看任务、accept 接单、decline 退回、hand-over 转给别人、start 开始、note 写进展、wait-resident 等居民、wait-parts 等配件、wait-office 等别的单位、photo 刚发的照片记到工单上、resolve 办结、explain 办不了并说明原因、tell-resident 给居民捎话"),
                    key("note", Shape.TEXT, "记进工单的话"),
                    key("to", Shape.TEXT, "hand-over：转给谁，名字"),
                    key("days", Shape.SLOT, "wait-：等几天，问到的数字"),
                    key("number", Shape.SLOT, "哪张工单；不写就是刚说到的那张")),
            form(
                    requiredKey("offer to join", Shape.TEXTS, "邻居已经报过同一件事时，问要不要一起关注"),
                    key("note", Shape.TEXT, "要关注时记进工单的话"),
                    requiredKey("joined", Shape.STEPS, "关注以后做什么，做完就结束")),
            form(
                    words("look up", Shape.WORD, List.of("faq"), "从 faq.yaml 里找答案"),
                    key("question", Shape.SLOT, "哪个问题；不写就是居民开头说的话")),
            form(key("hand over", Shape.NOTHING, "转给工作人员")),
            form(key("hand back", Shape.NOTHING, "从工作人员回到机器人")),
            form(key("cancel", Shape.NOTHING, "结束正在登记的事")),
            form(requiredKey("rate", Shape.SLOT, "记下评分")),
            form(requiredKey("remark", Shape.SLOT, "记下评价的话")),
            form(requiredKey("bind home", Shape.SLOT, "记下住址")),
            form(requiredKey("call", Shape.TEXT, "先做另一份脚本，做完带着答案回来")),
            form(requiredKey("go to", Shape.TEXT, "转到另一份脚本，不回来"), key("at most", Shape.NUMBER, "会绕回来的话，最多绕几次，之后接着往下走")),
            form(key("end", Shape.NOTHING, "到此为止")));

    static final List<Key> OPTION =
            List.of(requiredKey("label", Shape.TEXT, "居民看到的"), key("words", Shape.TEXTS, "居民可能用的别的词"));

    private Grammar() {}

    static Optional<Form> form(String name) {
        return Stream.concat(STEPS.stream(), FormerSyntax.STEPS.stream())
                .filter(form -> form.name().equals(name))
                .findFirst();
    }

    static List<String> names(List<Key> keys) {
        return keys.stream().map(Key::name).toList();
    }

    private static Form form(Key... keys) {
        return new Form(keys[0].name(), Arrays.asList(keys));
    }

    private static Key requiredKey(String name, Shape shape, String means) {
        return new Key(name, shape, true, List.of(), means);
    }

    private static Key key(String name, Shape shape, String means) {
        return new Key(name, shape, false, List.of(), means);
    }

    private static Key words(String name, Shape shape, List<String> words, String means) {
        return new Key(name, shape, false, words, means);
    }
}
