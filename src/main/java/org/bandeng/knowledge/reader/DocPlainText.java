package org.bandeng.knowledge.reader;

import java.util.Arrays;
import java.util.List;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.model.CHPX;
import org.apache.poi.hwpf.usermodel.CharacterProperties;
import org.apache.poi.hwpf.usermodel.Range;
import org.bandeng.knowledge.reader.DocumentText.Warning;

/** Reads the bare text of a .doc file whose formatting cannot be read, for staff to check. */
final class DocPlainText {

    /** A control character, which {@link Lines} drops. */
    private static final char REMOVED = 1;

    private DocPlainText() {}

    static DocumentText of(HWPFDocument word) {
        char[] text = word.getText().toString().toCharArray();
        for (CHPX run : word.getCharacterTable().getTextRuns()) {
            if (isRemoved(run, word)) {
                Arrays.fill(text, Math.min(run.getStart(), text.length), Math.min(run.getEnd(), text.length), REMOVED);
            }
        }
        Lines lines = new Lines();
        for (Range range : List.of(word.getRange(), word.getMainTextboxRange())) {
            Range.stripFields(new String(Arrays.copyOfRange(text, range.getStartOffset(), range.getEndOffset())))
                    // A cell ends with U+0007, and a row with one more.
                    .replaceAll("\\x07{2,}|[\\x0b\\f\\x0e]", "\n")
                    .replace('\u0007', ' ')
                    .replace('\u001e', '-')
                    .replace("\0", Signs.UNKNOWN)
                    .lines()
                    .forEach(lines::add);
        }
        return new DocumentText(lines.text(), List.of(Warning.FORMATTING));
    }

    /** A deleted price would otherwise join the new one. */
    private static boolean isRemoved(CHPX run, HWPFDocument word) {
        try {
            CharacterProperties all = run.getCharacterProperties(word.getStyleSheet(), (short) 0);
            return all.isFVanish() || all.isFRMarkDel() || all.isFStrike() || all.isFDStrike();
        } catch (RuntimeException unreadable) {
            return false;
        }
    }
}
