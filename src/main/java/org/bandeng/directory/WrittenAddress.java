package org.bandeng.directory;

import java.text.Normalizer;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Numbering;

/**
 * An address in one cell, cut into its parts. Each part keeps its spelling, for {@link Numbering}; a missing one is empty.
 *
 * @param compound all that stands before the building
 */
public record WrittenAddress(String compound, String building, String unit, String room) {

    private static final int MAX_LENGTH = 100;
    private static final String NUMBER = "(?:[A-Za-z]?[0-9]{1,4}[A-Za-z]?|[A-Za-z]|[零一二三四五六七八九十]{1,3})";

    /** It does not end like the start of a list or a range: 1栋2栋, 一至十二号楼. */
    private static final String COMPOUND = "(|.{0,60}?[^-0-9A-Za-z~、,;/至到第十栋幢座楼#元])(?<![0-9楼栋幢座#][和及与])第?";

    private static final String ROOM = "(?:-?(?:[0-9]{1,2}[层楼])?([A-Za-z]?[0-9]{3,4}[A-Za-z]?)[室房号户]?)?";

    private static final Pattern WORDED = Pattern.compile(COMPOUND + "(" + NUMBER + "(?:号楼|#楼|[栋幢座#]))" + "(?:-?("
            + NUMBER + "(?:单元|门|梯)|[东西南北中甲乙丙丁]单元|[0-9]{1,2}(?=-)))?" + ROOM);

    private static final Pattern DASHED =
            Pattern.compile(COMPOUND + "([0-9]{1,3})(?:-([0-9]{1,2}))?-([0-9]{3,4}[A-Za-z]?)室?");

    private static final Pattern HOUSE = Pattern.compile("(\\p{IsHan}{1,20}(?:[路街巷弄道村里]|胡同))([0-9]{1,4}号)");

    /** Property management systems write 翠竹苑-3栋 and 翠竹苑/3栋/2单元/101. In 1号-3号楼, the dash makes a range. */
    private static final Pattern JOINT = Pattern.compile(
            "(?<=[\\p{IsHan}&&[^一二三四五六七八九十号]])[-/](?=[0-9]{1,3}(?:号楼|[栋幢座#]|单元|-[0-9]))|(?<=[楼栋幢座元])/(?=[0-9]{3})");

    /** Reads 翠竹苑3号楼2单元101室, 3栋2单元 or 3-2-101. Empty for other text, also for 3-2, which may be a range. */
    public static Optional<WrittenAddress> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String plain = CellText.oneLine(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replace(" ", "");
        String joined = JOINT.matcher(Numbering.withPlainDashes(plain)).replaceAll("");
        return parse(WORDED.matcher(joined)).or(() -> parse(DASHED.matcher(joined)));
    }

    /** Reads a house in a street, such as 幸福巷5号. The street stands for the compound. */
    public static Optional<WrittenAddress> parseHouse(String text) {
        Matcher house = HOUSE.matcher(CellText.fold(text));
        return house.matches()
                ? Optional.of(new WrittenAddress(house.group(1), house.group(2), "", ""))
                : Optional.empty();
    }

    private static Optional<WrittenAddress> parse(Matcher parts) {
        return parts.matches()
                ? Optional.of(new WrittenAddress(
                        parts.group(1),
                        parts.group(2),
                        Objects.requireNonNullElse(parts.group(3), ""),
                        Objects.requireNonNullElse(parts.group(4), "")))
                : Optional.empty();
    }
}
