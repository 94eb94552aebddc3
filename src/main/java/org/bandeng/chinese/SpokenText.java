package org.bandeng.chinese;

import java.util.regex.Pattern;

/** Writes a speech recognizer's transcript as somebody would type it, so that commands and menus can read it. */
public final class SpokenText {

    /** SenseVoice's tags, such as {@code <|zh|>}, Whisper's, such as {@code [BLANK_AUDIO]}, and control characters. */
    private static final Pattern NOT_SPOKEN = Pattern.compile("<\\|[^|]*\\|>|\\[[A-Z_ ]+]|[\\p{Cc}\\p{Cs}&&[^\\s]]");

    /** A ticket or telephone number that is read out, or the number of a choice. 二三四五楼 are four floors. */
    private static final Pattern DIGITS =
            Pattern.compile("(?!七七八八|三三五五)(?<![零〇一幺二三四五六七八九])[零〇一幺二三四五六七八九]{4,}+(?![楼层栋幢]|单元|号楼)|^[一二三四五六七八九]$");

    /** A word or two, such as an option or a command. */
    private static final int LONGEST_ANSWER = 6;

    private static final Pattern CHOICE = Pattern.compile("选?第?[0-9一二三四五六七八九][个项分]?吧?");

    private SpokenText() {}

    /** Returns the words in one line, without the closing full stop; empty if there are none. */
    public static String asTyped(String transcript) {
        String line = NOT_SPOKEN.matcher(transcript).replaceAll("").replaceAll("\\s+", " ");
        String said = InventedSubtitles.removeFrom(line).strip().replaceFirst("[。.，,]$", "");
        String words = DictatedNumbers.join(withoutFillers(said));
        return MessageText.hasWords(words)
                ? DIGITS.matcher(words).replaceAll(found -> DictatedNumbers.toDigits(found.group()))
                : "";
    }

    /** A sentence stays as it was said. So does 嗯 beside words, because it may be their only yes: 嗯，就那个. */
    private static String withoutFillers(String said) {
        String answer = Fillers.strip(said);
        return CHOICE.matcher(answer).matches() || (answer.length() <= LONGEST_ANSWER && !said.contains("嗯"))
                ? answer
                : said;
    }
}
