package org.bandeng.interpreter.command;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The name of a command in labelled turns. */
public enum Verb {
    START("报事"),
    ANSWER("回答问题"),
    CORRECT("更正回答"),
    ADD_DETAIL("补充情况"),
    SKIP("答不上来"),
    CANCEL("不报了"),
    REPEAT_QUESTION("没有回答"),
    COMMENT("给工单留言"),
    ASK_ABOUT("问这张工单"),
    SHOW_STATUS("查进度"),
    URGE("催办"),
    COMPLAIN("不满、投诉"),
    RAISE_PRIORITY("今天要办"),
    RELOCATE("更正地点"),
    RECATEGORIZE("更正是什么事"),
    FIXED("说已经好了"),
    NOT_FIXED("说没修好"),
    WITHDRAW("撤回"),
    RESTORE("恢复"),
    RATE("评价"),
    SAME_PROBLEM("是同一件事"),
    OTHER_PROBLEM("不是同一件事"),
    RAISE_ALARM("紧急情况"),
    UPDATE_EMERGENCY("紧急情况的新消息"),
    NO_DANGER("没有危险"),
    ALL_CLEAR("危险过去了"),
    ASK("咨询"),
    SET_HOME("说住址"),
    SET_CONTACT("留姓名、电话"),
    REQUEST_PERSON("找工作人员"),
    RETURN_TO_BOT("回到机器人"),
    MESSAGE_TO_STAFF("对工作人员说"),
    UNCLEAR("没说清"),
    WORK("办单"),
    FEATURE("议事、活动");

    private final String title;
    private final String wireName = Stream.of(name().split("_"))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());

    Verb(String title) {
        this.title = title;
    }

    /** Returns the name that staff and script authors see. */
    public String title() {
        return title;
    }

    /** Returns the name in a labelled turn, such as {@code AskAbout}. */
    @JsonValue
    public String wireName() {
        return wireName;
    }
}
