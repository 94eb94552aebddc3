package org.bandeng.knowledge.reader;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.nlu.passage.LineShapes;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.select.Elements;
import org.jsoup.select.NodeFilter;
import org.jspecify.annotations.Nullable;

/** Reads the body of a .docx file by way of HTML (ECMA-376, part 1, 17.3 and 17.4). */
final class WordFile implements NodeFilter {

    /** Marks a cell that is merged with the one above. */
    static final String CONTINUED = "data-continued";

    /** Tracked deletions, the second copy of a text box, and formatting. */
    private static final Set<String> SKIPPED = Set.of("w:del", "w:movefrom", "mc:fallback", "w:ppr", "w:rpr", "w:rt");

    private static final Set<String> CONTAINERS = Set.of("w:p", "w:tbl", "w:tr", "w:tc");

    /** The floating shapes of Word 2007 and earlier, without their copies in newer files. */
    private static final String OLD_SHAPES = "w|r > w|pict > [style*=absolute]:not(v|line)";

    private static final String SHAPES = "wp|anchor:not(:has(a|prstGeom[prst~=^line$|Connector]))";

    /** A line as thick as 4 points or more, in EMU, can cover text. */
    private static final int THICK = 50_000;

    /** These two bound the time, because each run looks at the properties of all that it lies in. */
    private static final int MAX_DEPTH = 100;

    private static final int MAX_PROPERTIES = 60;

    private final Deque<Element> open = new ArrayDeque<>();
    private final List<Warning> warnings = new ArrayList<>();
    private final WordFormatting formatting;
    private final WordNumbering numbering;
    private final int pageColour;
    private final boolean drawings;

    private WordFile(WordFormatting formatting, WordNumbering numbering, Element document) {
        this.formatting = formatting;
        this.numbering = numbering;
        open.push(Jsoup.parse("").body());
        pageColour = Objects.requireNonNullElse(
                Legibility.colour(document.select("w|background").attr("w:color")), Legibility.WHITE);
        Elements shapes = document.select(SHAPES + ", " + OLD_SHAPES);
        drawings = !shapes.isEmpty() || document.selectFirst("w|txbxContent") != null;
        // A shape behind the text hides it too, if it has the text's colour.
        if (!shapes.isEmpty()
                || document.select("wp|anchor a|ln").stream()
                        .anyMatch(line -> NumberUtils.toInt(line.attr("w")) > THICK)) {
            warnings.add(Warning.SHAPES);
        }
    }

    static DocumentText of(byte[] bytes) {
        try (OfficeArchive file = new OfficeArchive(bytes)) {
            // Word for the web names it document2.xml.
            String main = file.has("word/document.xml") ? "word/document.xml" : "word/document2.xml";
            DocumentReader.require(file.has(main), "document-format");
            WordFormatting formatting = new WordFormatting(file.parse("word/styles.xml"));
            WordNumbering numbering = new WordNumbering(file.parse("word/numbering.xml"));
            return convert(formatting, numbering, file.parse(main)).text();
        } catch (IOException broken) {
            throw new ValidationException("document-format", "file");
        }
    }

    /** The caller keeps no reference to the document, so that its memory is free before the text is made. */
    static WordFile convert(WordFormatting formatting, WordNumbering numbering, Element document) {
        WordFormatting.markTransparentFills(document);
        WordFile word = new WordFile(formatting, numbering, document);
        document.filter(word);
        return word;
    }

    DocumentText text() {
        return new DocumentText(HtmlText.of(open.getLast()), warnings);
    }

    @Override
    public FilterResult head(Node node, int depth) {
        if (!(node instanceof Element element)) {
            return FilterResult.CONTINUE;
        }
        DocumentReader.require(depth <= MAX_DEPTH, "document-format");
        if (SKIPPED.contains(element.normalName()) || isHidden(element)) {
            return FilterResult.SKIP_ENTIRELY;
        }
        Element parent = open.element();
        switch (element.normalName()) {
            case "w:p" -> open.push(parent.appendElement(paragraphTag(element)));
            case "w:tbl" -> open.push(parent.appendElement("table"));
            case "w:tr" -> open.push(row(element, parent));
            case "w:tc" -> {
                open.push(cell(element, parent));
                warnings.addAll(WordCellOverflow.warnings(element, formatting));
            }
            case "w:t" ->
                parent.appendText(
                        shown(Signs.normalize(element.wholeText()), Objects.requireNonNull(element.parent())));
            case "w:sym" -> parent.appendText(shown(symbol(element), Objects.requireNonNull(element.parent())));
            case "w:footnotereference", "w:endnotereference" -> warnings.add(Warning.NOTES);
            case "w:ddlist", "w:checkbox" -> warnings.add(Warning.FORM);
            case "w:tab" -> parent.appendText(" ");
            case "w:nobreakhyphen" -> parent.appendText("-");
            case "w:br", "w:cr" -> parent.appendElement("br");
            default -> {
                // Only its children may have text.
            }
        }
        return FilterResult.CONTINUE;
    }

    @Override
    public FilterResult tail(Node node, int depth) {
        if (node instanceof Element element && CONTAINERS.contains(element.normalName())) {
            Element converted = open.pop();
            if (element.nameIs("w:p")) {
                number(element, converted);
            }
        }
        return FilterResult.CONTINUE;
    }

    /** A paragraph whose text is all deleted or hidden has no number. */
    private void number(Element source, Element paragraph) {
        String list = formatting.numberingOf(source, "w:numid");
        if (list.isEmpty() || list.equals("0")) {
            return;
        }
        String text = Lines.clean(paragraph.text());
        if (text.isEmpty()
                && !String.join("", source.select("w|t, w|delText").eachText()).isBlank()) {
            return;
        }
        String label = numbering.next(list, formatting.numberingOf(source, "w:ilvl"));
        if (text.isEmpty()) {
            // A table's serial numbers are often empty paragraphs.
            paragraph.text(open.element().nameIs("td") ? label.replaceAll("[^0-9]", "") : "");
        } else if (!label.isEmpty() && !Lines.isGap(text)) {
            paragraph.prependText(label.matches(".*[、）]") && !Character.isDigit(text.charAt(0)) ? label : label + " ");
        }
        if (paragraph.nameIs("p") && (label.isEmpty() || LineShapes.style(label) == 0)) {
            paragraph.tagName("li");
        }
    }

    private static String symbol(Element sign) {
        String code = sign.attr("w:char");
        return code.matches("\\p{XDigit}{2,4}") ? Signs.ofSymbolFont(Integer.parseInt(code, 16)) : Signs.UNKNOWN;
    }

    /** Residents must not get words that the author has hidden or struck out. */
    private boolean isHidden(Element element) {
        return element.nameIs("w:r")
                ? formatting.isRemoved(element)
                : element.nameIs("w:tr") && (isOn(property(element, "w:hidden")) || property(element, "w:del") != null);
    }

    private String shown(String text, Element run) {
        Legibility legibility =
                text.isBlank() ? Legibility.LEGIBLE : formatting.legibilityOf(run, pageColour, drawings);
        if (legibility == Legibility.DOUBTFUL) {
            warnings.add(Warning.about(text));
        }
        return legibility == Legibility.HIDDEN ? Lines.GAP : isRaised(run) ? Lines.superscript(text) : text;
    }

    private static boolean isRaised(@Nullable Element run) {
        Element position = run == null ? null : property(run, "w:vertalign");
        return position != null && position.attr("w:val").equals("superscript");
    }

    private static boolean isOn(@Nullable Element property) {
        return property != null && !Set.of("0", "false", "off").contains(property.attr("w:val"));
    }

    /** Chinese versions of Word and WPS number their styles, so most of their headings are recognised by their shape later. */
    private static String paragraphTag(Element paragraph) {
        Element style = property(paragraph, "w:pstyle");
        return style != null && style.attr("w:val").matches("(?i)heading[0-9]|title") ? "h2" : "p";
    }

    private static Element row(Element source, Element table) {
        Element row = table.appendElement("tr");
        Element skipped = property(source, "w:gridbefore");
        if (skipped != null && !skipped.attr("w:val").equals("0")) {
            row.appendElement("td").attr("colspan", skipped.attr("w:val"));
        }
        return row;
    }

    private static Element cell(Element source, Element row) {
        Element sourceRow = source.parent();
        Element cell = row.appendElement(sourceRow != null && isOn(property(sourceRow, "w:tblheader")) ? "th" : "td");
        Element span = property(source, "w:gridspan");
        Element merge = property(source, "w:vmerge");
        return cell.attr("colspan", span == null ? "1" : span.attr("w:val"))
                .attr(CONTINUED, merge != null && !merge.attr("w:val").equals("restart"));
    }

    /** The properties are the first child of a paragraph, run or cell, and the first or second of a row. */
    static @Nullable Element property(Element owner, String name) {
        Element properties = owner.firstElementChild();
        if (properties != null && properties.nameIs("w:tblprex")) {
            properties = properties.nextElementSibling();
        }
        return properties == null || !properties.normalName().endsWith("pr")
                ? null
                : Stream.iterate(properties.firstElementChild(), Objects::nonNull, Element::nextElementSibling)
                        .limit(MAX_PROPERTIES)
                        .filter(each -> each.nameIs(name))
                        .findFirst()
                        .orElse(null);
    }
}
