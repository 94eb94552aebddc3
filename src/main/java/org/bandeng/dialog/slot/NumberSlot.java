package org.bandeng.dialog.slot;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/**
 * A slot for a whole number.
 *
 * @param min the smallest accepted value
 * @param max the largest accepted value
 * @param unit such as 天, which identifies the number in other messages too; if empty, only a direct answer counts
 */
public record NumberSlot(long min, long max, String unit) implements SlotType {

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}|[零〇一二两三四五六七八九十百]{1,7}");
    private static final Pattern ABOUT = Pattern.compile("^(我们|我家|一共|总共|就|要|等|大概|大约|差不多|有|可能|应该是?|是|约|快|第)++");

    /** 1.5, 2-3 and 两三 would otherwise become 15 and 23. */
    private static final Pattern NOT_WHOLE =
            Pattern.compile("[-.~～][0-9]|(?<![零〇一二三四五六七八九])[一两三四五六七八][两三四五六七八九](?![零〇一二三四五六七八九])");

    private static final Pattern AFTER = Pattern.compile("(个|人|位|名|口|份|件|张|次|多|左右|吧|了|的|来|几){0,6}$");

    @Override
    public String name() {
        return "number";
    }

    @Override
    public ValueType type() {
        return ValueType.NUMBER;
    }

    @Override
    public String label() {
        return "数目";
    }

    @Override
    public String retryPromptName() {
        return "again-number";
    }

    @Override
    public int longest() {
        return String.valueOf(max).length() + unit.length();
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        String plain = ABOUT.matcher(AnswerPatterns.normalize(words.text())).replaceAll("");
        String bare = AFTER.matcher(plain).replaceAll("");
        if (!unit.isEmpty() && bare.endsWith(unit)) {
            bare = AFTER.matcher(bare.substring(0, bare.length() - unit.length()))
                    .replaceAll("");
        }
        Matcher number = NUMBER.matcher(bare);
        return number.matches() && !NOT_WHOLE.matcher(words.text()).find() ? within(value(bare)) : SlotMatch.NONE;
    }

    private SlotMatch within(long value) {
        return value >= min && value <= max ? new SlotMatch.Filled(answer(value), "数字") : SlotMatch.NONE;
    }

    private Answer answer(long value) {
        return new Answer(String.valueOf(value), value + unit);
    }

    @Override
    public Optional<Answer> extractMentioned(Input.Words words) {
        if (unit.isEmpty()
                || Pattern.compile("(?:" + NOT_WHOLE + ")" + Pattern.quote(unit))
                        .matcher(words.text())
                        .find()) {
            return Optional.empty();
        }
        Matcher found = Pattern.compile("(" + NUMBER.pattern() + ")\\s*[个多]*" + Pattern.quote(unit))
                .matcher(AnswerPatterns.normalize(words.text().replaceAll("(?<=\\d)\\s+(?=\\d)", "和")));
        if (!found.find()) {
            return Optional.empty();
        }
        long value = value(found.group(1));
        return value >= min && value <= max ? Optional.of(answer(value)) : Optional.empty();
    }

    private static long value(String number) {
        return Character.isDigit(number.charAt(0)) ? Long.parseLong(number) : ChineseNumerals.value(number);
    }
}
