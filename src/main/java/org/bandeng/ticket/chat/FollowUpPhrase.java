package org.bandeng.ticket.chat;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A phrase after a report whose meaning depends on one small word. The intent classifier misses that word: it takes 4单元也是 for
 * the same correction as 是4单元. The first constant that matches counts.
 */
enum FollowUpPhrase {
    /** The resident will move later, so the problem stays where it is. */
    FUTURE_HOME("(?:下个?[月周]|过[几两]天|月底|年后|准备|打算|马上|快?要)就?搬[到去]"),
    /** The resident says that something was wrong, so a place in the text replaces the ticket's place. */
    CORRECTION("(?<![不没]|别[跑走找弄搞])错|不对|(?<!是)不是|不在(?!家)|记混|记岔|说反|手滑|手误|更正|改[成为到]|应该是|其实|搬[到去家]"),

    /** The text announces another report without making it: 还有个事. */
    NEXT_REPORT("^(?:对了|哦)?[，,\\s]?我?(?:还有|还?[要想]?再?(?:报修?|反映|投诉)|再说)(?:一?[个件]|点)?(?:别的)?(?:事情?|问题|情况)?儿?[啊哈。！!]?$"),

    /** The text asks for a fact of the ticket and urges nobody: 谁负责. */
    STATUS(
            "^(?:那|请问|我的|这事?)?(?:(?:编号|工?单号)是?(?:多少|几号?|啥)(?:来着)?|是?谁在?(?:负责|管|办|处理)|(?:现在)?登?记的(?:地址)?是哪(?:个地址|里|儿)|归谁管|找谁|(?:刚才说?的.{0,4}|[两三][个件]都)?(?:收到|登?记[上下好]|报上|改好|改过来)了?(?:没有?|吗|吧)|(?:大概|一般|大约)要?(?:多久|多长时间|什么时候|几点)能?(?:来|到|修好?)?)[啊呀呢？?。]{0,2}$"),

    /** A place in the text is not where the problem is. It is a landmark, the resident's own place, a guess, a past case or one that is fine. */
    OTHER_PLACE(
            "^(?:也可能|也许|上次|上回|以前|去年)|^我(?:现在|人|这会儿)?(?:住|在|是)|(?:对面|旁边|隔壁|附近)那?[个栋边]?$|(?<![不没].{0,4})(?:是好的|没坏|没事|没问题|正常)$"),

    /** The same problem also exists at a place in the text: 4单元也是. */
    ALSO_THERE("(?<!我)也(?![许就行可]|不知道|不清楚|没人?来)|(?<!不)一样|同样|^还有"),

    /** Any other text. */
    NONE("");

    private final Pattern pattern;

    FollowUpPhrase(String regex) {
        this.pattern = Pattern.compile(regex);
    }

    static FollowUpPhrase of(String words) {
        return Stream.of(values())
                .filter(each -> each.pattern.matcher(words).find())
                .findFirst()
                .orElse(NONE);
    }
}
