package org.bandeng.conversation;

import java.util.regex.Pattern;

/** Completes a follow-up question that takes its subject from the previous question: 居住证怎么办, then 要带啥材料. */
final class FollowUpQuestion {

    private static final Pattern QUESTION_WORDS = Pattern.compile("什么|啥|多少|多久|几|吗|么|怎|哪|谁|要不要|能不能|可不可以|[?？]");

    /** Matches generic words that fit a question about any service. */
    private static final Pattern GENERIC_WORDS = Pattern.compile(
            "什么时候|什么|怎么|多少|多久|哪里|哪儿|哪些|去哪|材料|证件|资料|手续|东西|费用|收费|花钱|要钱|地址|电话|号码|时间|网上|手机上|代办|本人|预约|排队|周末|今天|明天|现在"
                    + "|要不要|能不能|可不可以|可以|需要|准备|办理|申请|请问|你们|自己|别人|家人|[要带办走弄去到在找问交给得能行有钱天点几哪谁啥吗么呢啊呀吧那这个的是我还都也就再不先后]");

    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final int MIN_SUBJECT_LENGTH = 2;

    private FollowUpQuestion() {}

    /**
     * Returns the question in a self-contained form.
     *
     * @param before the resident's previous question; empty if there is none
     */
    static String complete(String words, String before) {
        if (before.isEmpty()) {
            return words;
        }
        String letters = NO_LETTER.matcher(words).replaceAll("");
        boolean namesNothing = GENERIC_WORDS.matcher(letters).replaceAll("").length() < MIN_SUBJECT_LENGTH;
        return namesNothing && QUESTION_WORDS.matcher(words).find() ? before + " " + words : words;
    }
}
