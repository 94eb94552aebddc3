package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.slot.SlotType;

/**
 * The telephone numbers in a message. Each is one to call, unless the words beside it say that it is somebody else's or out of use.
 * A relative's number is one to call.
 */
public record CallbackNumber(String text) {

    private static final TextPattern DIGITS =
            TextPattern.compile("[0-9][0-9 .()（）\\p{Pd}]{5,40}[0-9]|[零〇幺一二三四五六七八九][零〇幺一二三四五六七八九 ]{6,20}");

    private static final String PHONE = "(?:电话|手机|号码|联系方式|号)";

    private static final String STRANGER = "(?:车主|司机|邻居|楼[上下]|隔壁|对门|对方|那家|那人|人家|[他她]们?家?|物业|社区|居委会|你们|办公室|值班室?"
            + "|师傅|管家|保安|房东|中介|厂家|商家|客服|公司|[0-9]{3}室?的)";

    /** The last of these before a number says whose it is. The first group is the sender. */
    private static final TextPattern OWNER =
            TextPattern.compile("((?:[打找]给?|联系|通知|回)[我俺]|给[我俺][打回]|(?:[我俺]们?|本人)家?的?新?(?:"
                    + PHONE
                    + "|是?[ :：]?$)|[我俺]留|换成|改成|改打|新号|(?<![别要用我])打(?:这个)?[ :：]?$)"
                    + "|" + STRANGER + "(?:[的留给]{0,2}(?:联系)?" + PHONE + "|的是?[ :：]?$|给的|留[的了])"
                    + "|挡风|玻璃上|车窗|车[上里头前]|挪车(?:" + PHONE + "|牌|卡)|[写贴印]着|[写贴印]的|上面|广告"
                    + "|(?:订?单|[户卡表编账帐桩]|流水|设备)号|(?:不是|别打|不要打|不用打|我打了?)[ :：]?$|(?:原来|之前|以前|旧)的?(?:那个|" + PHONE
                    + "|[ :：]?$)");

    private static final Pattern NOT_TO_CALL =
            Pattern.compile("[ ,，]?(?:这个号?码?|这是)?(?:(?:一直|老是|总是|根本)?(?:打不通|没人接|不接|关机)(?![ ,，]?[就的再])"
                    + "|是?空号|停机|不用了|错了|是谁|是?" + STRANGER + "的(?:" + PHONE + "|[ ,，。吗]|$))");

    private static final TextPattern ABOUT_CALLING = TextPattern.compile("电话|手机|座机|号码|联系|打|姓|叫|找我");

    private static final TextPattern FILLERS =
            TextPattern.compile("电话|手机|座机|号码|联系|方式|谢谢|麻烦|师傅|可以|本人|[好的嗯哦行是我俺这个号打就吧啊哈了给你您留请找呀嘛噻转]|\\P{L}");

    /** How far before a number its owner is named. */
    private static final int REACH = 16;

    /** A local number is as short as a date or a meter's number, so the words must speak of calling. */
    private static final int LONGEST_LOCAL = 8;

    public CallbackNumber(Clause said) {
        this(said.text());
    }

    /** Returns the number to call; its text is masked. */
    public Optional<Answer> toCall() {
        int end = 0;
        for (MatchResult digits : runs()) {
            String before = text.substring(Math.max(end, digits.start() - REACH), digits.start());
            end = digits.end();
            Optional<Answer> number = parse(text.substring(digits.start()));
            if (number.isPresent() && isOwn(before, text.substring(end))) {
                return number;
            }
        }
        return Optional.empty();
    }

    /** Returns whether the message says nothing besides: 好，我电话138…. */
    public boolean standsAlone() {
        return FILLERS.replaceAll(DIGITS.replaceAll(text, ""), "").isEmpty();
    }

    private List<MatchResult> runs() {
        return DIGITS.matcher(text)
                .results()
                .filter(digits -> parse(digits.group())
                        .filter(number -> number.value().length() > LONGEST_LOCAL
                                || ABOUT_CALLING.occursIn(text)
                                || standsAlone())
                        .isPresent())
                .toList();
    }

    private static Optional<Answer> parse(String words) {
        return SlotType.plain("phone").extractMentioned(Input.Words.of(words));
    }

    private static boolean isOwn(String before, String after) {
        return !NOT_TO_CALL.matcher(after).lookingAt()
                && OWNER.matcher(before)
                        .results()
                        .reduce((earlier, later) -> later)
                        .map(owner -> owner.group(1) != null)
                        .orElse(true);
    }
}
