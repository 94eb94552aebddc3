package org.bandeng.interpreter.clause;

import java.util.List;
import org.bandeng.chinese.Clauses;
import org.bandeng.data.Coded;
import org.bandeng.dialog.NotificationTexts;

/** A list of words that a rule looks for. Those without words of their own are the office's notices {@code CODE-words}. */
public enum Cue implements Coded {
    ALSO,
    ONE_MATTER,
    TWO_TICKETS,
    WHY,
    NOT_SAME,
    NOT_THESE,
    BOTH,
    ANOTHER,
    NEXT_ITEM,
    NAMED_AGAIN,
    FAULTLESS,
    HURRY,
    REPAIRED,
    THANKS,
    FAULT_END,
    CONSEQUENCE,
    WRONG_FEE,
    RETALIATION,
    HAND_BACK,
    SERVICE,
    NO_RATING,
    CONNECTIVE(Clauses.CONNECTIVES.words().toArray(String[]::new)),
    NEITHER("都不"),
    EACH("都"),
    TOO("也"),
    MY_HOME("我家"),
    MYSELF("我"),
    PERSISTS("还是", "还不", "还没", "还在", "仍然", "依然"),
    NOT_YET("没"),
    ASKING("问"),
    URGING("催"),
    COMPLAINT("投诉", "举报"),
    COMPANY_STAFF("保安", "门卫", "门岗", "保洁", "管家", "客服", "前台", "收费员", "经理"),
    REPAIRER("师傅", "维修工"),
    OTHERWISE("再不", "不然", "否则", "就投诉", "就去投诉"),
    LANDING("梯口"),
    DOWNSTAIRS("楼下"),
    OBSTRUCTS("占", "堵", "挡", "停");

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed.
    private final List<String> words;

    Cue(String... words) {
        this.words = List.of(words);
    }

    List<String> words(NotificationTexts texts) {
        return words.isEmpty() ? texts.words(code()).words() : words;
    }
}
