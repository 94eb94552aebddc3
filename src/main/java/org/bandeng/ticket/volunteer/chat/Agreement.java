package org.bandeng.ticket.volunteer.chat;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.YesNo;

/** Reads whether a volunteer agrees in their own words. A yes reveals a neighbour's address, so any reservation makes it none. */
final class Agreement {

    private static final Pattern RESERVATION = Pattern.compile("[不没别]|但|可是|如果|要是|再说|得|才");

    /** Only a time or whom it is for may stand before the going: 我晚上过去 and 我替她去, but not 我很难过去 or 我上班去. */
    private static final Pattern GOING = Pattern.compile("那?[我俺]?(?:[今明后][天晚早]|[上中下]午|[早晚]上|周.|[0-9一二两三四五六七八九十]{1,2}点半?"
            + "|现在|马上|这|[一等待]会儿?|下班后?|吃完饭|[替帮][他她]们?|可以|能|就){0,12}(?<!^)过?[去来](?:看看|看一?下|一[趟下]|帮忙)?[吧啊呀哈]?");

    private Agreement() {}

    static boolean isIn(String words) {
        List<String> clauses = Clauses.itemized(words);
        return !RESERVATION.matcher(words.replace("没问题", "")).find()
                && (clauses.stream().anyMatch(GOING.asMatchPredicate()) || (clauses.size() == 1 && YesNo.isYes(words)));
    }
}
