package org.bandeng.ticket.chat;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.conversation.SubjectChangeDetector;

/** Detects a resident's protest after the bot took one problem for two, or two problems for one. */
final class MisunderstandingDetector {

    private static final Pattern SAME_PROBLEM = Pattern.compile(
            "(?:[哎哦啊，,\\s]|不对|不是[，,\\s]|[这我]|跟刚才的?|说的|[就还都只]?是){0,8}(?:同一[件个]事?|一回事|同一个问题|不是新的事?|不是另一件事?|在?补充一?下?)儿?[啊呀。！!]{0,2}");
    private static final Pattern REFERS_BACK = Pattern.compile("我(?:说的|问的|报的|讲的)(?:就|还)?是|我是说|[就还]是(?:刚才|刚刚|上面|前面)");

    /** 就是刚才那个单元 answers the question for the place. */
    private static final Pattern PLACE = Pattern.compile("单元|[楼栋幢门库场园区]|地方|位置|地址|那[里儿边]|[0-9]");

    private static final Pattern NOT_THE_SAME = Pattern.compile(
            "(?:[那哦啊我你]|不对|[弄搞看点]错了|[，,\\s]){0,6}(?:(?:这|我的|我说的)?[跟和]?(?:[他她]的?|那个)?不是(?:同一[件个]事?|一回事|一件事)|(?:给我|帮我|还是)?(?:单独|另外)(?:给我|帮我)?(?:报|登记|开)(?:一?[个单下])?)[啊吧呀。！!]{0,2}");

    private MisunderstandingDetector() {}

    /**
     * Returns whether the resident says that their last message only added to a ticket: 我说的是电动车.
     *
     * @param unfinished that message, which the bot took for a new report; empty if there is none
     */
    static boolean meansEarlierReport(String words, String unfinished, RecentTicket earlier) {
        if (unfinished.isEmpty()) {
            return false;
        }
        return SAME_PROBLEM.matcher(words).matches()
                || REFERS_BACK.matcher(words).find()
                        && !PLACE.matcher(words).find()
                        && !SubjectChangeDetector.hasConnective(unfinished)
                        && SharedCharacters.uniqueMatch(words, List.of(earlier.words(), unfinished))
                                        .orElse(-1)
                                == 0;
    }

    /** Returns whether the text only says that a neighbour's ticket is about something else. */
    static boolean wantsOwnTicket(String words) {
        return NOT_THE_SAME.matcher(words).matches();
    }
}
