package org.bandeng.chinese;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes a chat message before any analysis. The result is fit to be quoted in a ticket. */
public final class MessageText {

    /** Ends at a square bracket, where an emoticon code may begin. */
    static final String LINK = "(?:https?://|www\\.)[!-~&&[^\\[\\]]]++";

    private static final Pattern LINK_OR_EMAIL =
            Pattern.compile(LINK + "|[a-z0-9._+-]{1,64}+@[a-z0-9-]++\\.[a-z0-9.-]++", Pattern.CASE_INSENSITIVE);

    /** The head of a quote reply: 「name：text」, then a line of dashes. It is greedy because a quote may contain a quote. */
    private static final Pattern QUOTE =
            Pattern.compile("\\s*+[「\"“].*[」\"”]\\s*+[-—][-— ]{4,}+(?:\\R|$)", Pattern.DOTALL);

    /** What WeChat sends in place of content that it does not pass on. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "[\\[【](?:unsupported message|(?:收到)?不支[持援]的[消讯信]息[^\\]】]{0,16}"
                    + "|动画表情|表情|图片|语音|视频|sticker|photo|voice|video)[\\]】]",
            Pattern.CASE_INSENSITIVE);

    /** A keycap is an emoji, but it has a digit and is a valid answer. The information sign is an emoji that counts as a letter. */
    private static final TextPattern WORD_CHARACTER = TextPattern.compile("[\\p{L}\\p{N}&&[^\\u2139]]");

    private static final int FULL_WIDTH_OFFSET = 'Ａ' - 'A';

    private MessageText() {}

    /**
     * Returns the writer's own words in simplified characters, with half-width digits and letters. Quoted messages, placeholders and
     * emoticon codes are removed, but thumbs become 👍 and 👎. Punctuation, links and e-mail addresses stay, except for the pauses in a
     * dictated telephone number.
     */
    public static String normalize(String written) {
        String plain = DictatedNumbers.join(TraditionalCharacters.simplify(toHalfWidth(withoutQuote(written))));
        return EmoticonCodes.decode(PLACEHOLDER.matcher(plain).replaceAll("")).strip();
    }

    /** Returns whether WeChat has put a placeholder in the place of something that it cannot pass on. */
    public static boolean hasPlaceholder(String written) {
        return PLACEHOLDER.matcher(written).find();
    }

    /** Whether a normalized text has more than links, e-mail addresses, emoji, symbols and blanks. A number counts as a word. */
    public static boolean hasWords(String normalized) {
        return WORD_CHARACTER.occursIn(LINK_OR_EMAIL.matcher(normalized).replaceAll(""));
    }

    /** Returns the message that a reply quotes; empty if there is none. */
    public static String quoteIn(String written) {
        return written.substring(0, written.length() - withoutQuote(written).length());
    }

    private static String withoutQuote(String text) {
        Matcher quote = QUOTE.matcher(text);
        return quote.lookingAt() ? text.substring(quote.end()) : text;
    }

    private static String toHalfWidth(String text) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] >= '０' && characters[i] <= 'ｚ' && Character.isLetterOrDigit(characters[i])) {
                characters[i] = (char) (characters[i] - FULL_WIDTH_OFFSET);
            }
        }
        return new String(characters);
    }
}
