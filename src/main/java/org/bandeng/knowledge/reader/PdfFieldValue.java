package org.bandeng.knowledge.reader;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSNumber;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.jspecify.annotations.Nullable;

/**
 * The value that a PDF file stores for a form's field, or for words that were typed onto a page (ISO 32000-1, 12.7.4 and 12.5.6.6).
 *
 * @param text empty if there is none
 */
record PdfFieldValue(Kind kind, String text) {

    private static final int PASSWORD = 1 << 13;
    private static final int PUSH_BUTTON = 1 << 16;
    private static final int COMBO = 1 << 17;
    private static final int COMB = 1 << 24;

    /** The parents of a damaged field may form a circle. */
    private static final int MAX_PARENTS = 30;

    private static final PdfFieldValue NONE = new PdfFieldValue(Kind.NONE, "");

    /** How an annotation shows its value. */
    enum Kind {
        NONE,
        TEXT,
        /** A tick, a list with all its options, or a box for each digit: its characters do not spell the value. */
        GRAPHIC,
        /** A filled blank, a correction or only a comment. */
        FREE_TEXT,
        STAMP
    }

    static PdfFieldValue of(COSDictionary annotation) {
        return switch (annotation.getNameAsString(COSName.SUBTYPE, "")) {
            case "Widget" -> ofWidget(annotation);
            case "FreeText" ->
                new PdfFieldValue(Kind.FREE_TEXT, textOf(annotation.getDictionaryObject(COSName.CONTENTS)));
            case "Stamp" -> new PdfFieldValue(Kind.STAMP, "");
            default -> NONE;
        };
    }

    private static PdfFieldValue ofWidget(COSDictionary widget) {
        int flags = inherited(widget, COSName.FF) instanceof COSNumber number ? number.intValue() : 0;
        if ((flags & (PASSWORD | PUSH_BUTTON)) != 0) {
            return NONE;
        }
        COSBase value = inherited(widget, COSName.V);
        return switch (textOf(inherited(widget, COSName.FT))) {
            case "Tx" -> new PdfFieldValue((flags & COMB) == 0 ? Kind.TEXT : Kind.GRAPHIC, textOf(value));
            case "Ch" ->
                new PdfFieldValue(
                        (flags & COMBO) == 0 ? Kind.GRAPHIC : Kind.TEXT,
                        items(value).stream()
                                .map(each -> label(widget, textOf(each)))
                                .collect(Collectors.joining("、")));
            case "Btn" ->
                new PdfFieldValue(
                        Kind.GRAPHIC,
                        List.of("", "Off").contains(widget.getNameAsString(COSName.AS, textOf(value))) ? "☐" : "☑");
            default -> NONE;
        };
    }

    /** An option may be a pair of its code and its label. */
    private static String label(COSDictionary widget, String chosen) {
        return items(inherited(widget, COSName.OPT)).stream()
                .map(PdfFieldValue::items)
                .filter(pair -> pair.size() == 2 && textOf(pair.get(0)).equals(chosen))
                .map(pair -> textOf(pair.get(1)))
                .findFirst()
                .orElse(chosen);
    }

    private static @Nullable COSBase inherited(COSDictionary widget, COSName key) {
        return Stream.iterate(widget, Objects::nonNull, field -> field.getCOSDictionary(COSName.PARENT))
                .limit(MAX_PARENTS)
                .map(field -> field.getDictionaryObject(key))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static List<COSBase> items(@Nullable COSBase value) {
        return value instanceof COSArray array
                ? IntStream.range(0, array.size()).mapToObj(array::getObject).toList()
                : Stream.ofNullable(value).toList();
    }

    private static String textOf(@Nullable COSBase value) {
        if (value instanceof COSString string) {
            return Lines.clean(string.getString());
        }
        if (value instanceof COSStream stream) {
            return Lines.clean(stream.toTextString());
        }
        return value instanceof COSName name ? name.getName() : "";
    }
}
