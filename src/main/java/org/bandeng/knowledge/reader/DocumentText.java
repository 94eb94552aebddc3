package org.bandeng.knowledge.reader;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;

/**
 * What was read from a file.
 *
 * @param warnings why the text may differ from what the file shows; if there are any, staff must check it before it is used
 */
public record DocumentText(String text, List<Warning> warnings) {

    private static final int MAX_WARNINGS = 20;
    private static final int LONGEST_WORDS = 80;

    /** Too many doubts give way to one about the whole file. What could not be read is always named. */
    public DocumentText {
        warnings = warnings.stream().distinct().toList();
        if (warnings.stream().filter(each -> !each.isLoss()).count() > MAX_WARNINGS) {
            warnings = Stream.concat(warnings.stream().filter(Warning::isLoss), Stream.of(Warning.STYLES))
                    .toList();
        }
    }

    /** Shows a box for each sign that could not be read, and says where they are. */
    DocumentText withUnknownSignsNamed() {
        String signs = Signs.normalize(text);
        String places = Signs.placesIn(signs);
        Stream<Warning> named = places.isEmpty() ? Stream.empty() : Stream.of(new Warning("signs", 0, places));
        return new DocumentText(
                Signs.shown(signs), Stream.concat(warnings.stream(), named).toList());
    }

    /**
     * A reason to compare the text with the file.
     *
     * @param code the end of its message key
     * @param page of a PDF file, from 1; otherwise 0
     * @param words those in doubt; may be empty
     */
    public record Warning(String code, int page, String words) {

        /** Formatting that is not evaluated may hide any text. */
        static final Warning STYLES = new Warning("styles", 0, "");

        /** A shape or picture may lie on text. Only laying out the page would tell. */
        static final Warning SHAPES = new Warning("shapes", 0, "");

        /** Footnotes and endnotes are not read, and may hold the condition of a price. */
        static final Warning NOTES = new Warning("notes", 0, "");

        /** Only the bare text was read, without tables, automatic numbers and colours. */
        static final Warning FORMATTING = new Warning("formatting", 0, "");

        /** A form keeps values outside its text: in the XFA data of a PDF file, or in Word's old lists and check boxes. */
        static final Warning FORM = new Warning("form", 0, "");

        public Warning {
            words = Excerpt.start(Lines.clean(words), LONGEST_WORDS);
        }

        private boolean isLoss() {
            return Set.of("no-text", "page-signs", "signs", "notes", "form", "page-filled")
                    .contains(code);
        }

        static Warning about(String words) {
            return new Warning("words", 0, words);
        }
    }
}
