package org.bandeng.dialog;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Denials;
import org.bandeng.chinese.TextPattern;

/** Parses a resident's correction of an earlier answer: 不对，是3单元; 刚才说错了，是路灯; 不是2单元，是3单元. */
public final class CorrectionParser {

    private static final Pattern INSTEAD =
            Pattern.compile("^(?:不对|说?错了|啊|哦)?[，,。.！!、\\s]*不是(?![很太]).{1,12}?[，,。.！!、\\s]*(?:而?是|应该是)(.+)$");
    private static final Pattern TAKEN_BACK = Pattern.compile(
            "^(?:不好意思[，,]?)?(?:不对不对|不对(?![劲头])|不是的|不是(?=$|[，,。！!\\s])|错了错了|错了|搞错了|弄错了|写错了|打错了|我?(?:刚才|刚刚|上面|前面)?(?:说|写|打|弄|搞)错了?|更正(?:一下)?|纠正一下|改一下|改成|改为|应该是)"
                    + "[，,。.！!、：:\\s啊哈]*(?:应该是|改成|改为|是|我住)?(.*)$");
    /** 以前住3号楼 现在搬去8号楼, 5号楼3单元 不不不 5号楼1单元. */
    private static final Pattern INSTEAD_OF_BEFORE =
            Pattern.compile("^(?!.*把).{0,20}(?:搬到|搬去|搬进|搬来|现在住|新家在?|不不不|不对不对|哦不|啊不)[，,\\s]*(?:是|在)?(.+)$");

    private static final Pattern RIGHT_FIRST = Pattern.compile("^是([^不，,\\s]{2,12})[，,\\s]?不是.{1,12}$");
    private static final Pattern CHANGED =
            Pattern.compile("^(?!(?:楼[上下]|有人|邻居|隔壁).*把|.*应该是.*[坏漏堵断闸]了).{0,8}(?:改成|改为|应该是|换成)(.+)$");

    /** 1号楼是我妈家 我这儿是10号楼. */
    private static final TextPattern OURS =
            TextPattern.compile("^.{2,30}(?:我这[儿里边]|我们?家|我们这[儿里边]?|我住)(?:的)?(?:是|在)(?!顶楼|底楼|.[楼层]$)(.+)$");

    private CorrectionParser() {}

    /** Removes the negated part of a correction: 不是3号楼 是5号楼 becomes 是5号楼. */
    public static String withoutNegatedPart(String words) {
        String rest = Denials.removeFrom(words);
        Matcher ours = OURS.matcher(rest);
        if (ours.matches()) {
            return ours.group(1).strip();
        }
        return parse(rest).filter(right -> !right.isBlank()).orElse(rest.isBlank() ? words : rest);
    }

    /**
     * Extracts the corrected value, or returns empty if the text is not a correction. The value is blank if the text only says
     * that something is wrong.
     */
    public static Optional<String> parse(String words) {
        String said = words.strip();
        for (Pattern pattern : new Pattern[] {INSTEAD, RIGHT_FIRST, TAKEN_BACK, CHANGED, INSTEAD_OF_BEFORE}) {
            Matcher matcher = pattern.matcher(said);
            if (matcher.matches()) {
                return Optional.of(matcher.group(1).strip());
            }
        }
        return Optional.empty();
    }
}
