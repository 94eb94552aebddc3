package org.bandeng.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.TraditionalCharacters;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;

/** Decodes UTF-8, UTF-16 (Excel's "Unicode text"), GB 18030 with GBK (Excel's CSV in China) and Big5. */
final class TextDecoder {

    /** How many bytes or characters are enough to tell the encoding. */
    private static final int SAMPLE = 2_000;

    /** Below this share of everyday characters, a text is taken as garbled. Most bytes are valid in GB 18030. */
    private static final double PLAUSIBLE = 0.7;

    /** A few rare characters in a short text prove nothing, so this many everyday ones are assumed besides. */
    private static final int BENEFIT_OF_DOUBT = 5;

    private TextDecoder() {}

    static String decode(byte[] bytes) {
        String text = utf16(bytes)
                .or(() -> decode(bytes, UTF_8))
                .or(() -> Stream.of("GB18030", "Big5")
                        .flatMap(name -> decode(bytes, Charset.forName(name)).stream())
                        .max(Comparator.comparingDouble(TextDecoder::everydayShare))
                        .filter(best -> everydayShare(best) >= PLAUSIBLE))
                .orElseThrow(() -> new UnreadableSpreadsheetException(Reason.ENCODING));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Without a byte order mark, UTF-16 shows by its separators and line ends: each has a zero byte. */
    private static Optional<String> utf16(byte[] bytes) {
        boolean marked = bytes.length >= 2 && bytes[0] + bytes[1] == (byte) 0xFF + (byte) 0xFE;
        if (!marked && IntStream.range(0, Math.min(bytes.length, SAMPLE)).noneMatch(at -> bytes[at] == 0)) {
            return Optional.empty();
        }
        return Stream.of(UTF_16LE, UTF_16BE)
                .flatMap(charset -> decode(bytes, charset).stream())
                .filter(text -> marked ? text.startsWith("\uFEFF") : text.contains("\n") && everydayShare(text) > 0.9)
                .findFirst();
    }

    private static Optional<String> decode(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Returns the share of common Chinese characters and punctuation among the characters that are not ASCII. */
    private static double everydayShare(String text) {
        StringBuilder sample = new StringBuilder();
        text.chars().filter(each -> each > 0x7F).limit(SAMPLE).forEach(each -> sample.append((char) each));
        CharsetEncoder common = Charset.forName("GB2312").newEncoder();
        long everyday = TraditionalCharacters.simplify(sample.toString())
                .chars()
                .filter(each -> common.canEncode((char) each) && (each >= 0x4E00 || !Character.isLetter(each)))
                .count();
        return (everyday + BENEFIT_OF_DOUBT) / (double) (sample.length() + BENEFIT_OF_DOUBT);
    }
}
