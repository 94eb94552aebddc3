package org.bandeng.knowledge.reader;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.bandeng.data.ValidationException;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeFilter;
import org.jspecify.annotations.Nullable;

/** Converts the body of a .docx file to HTML (ECMA-376, part 1, 17.3 and 17.4). The parser resolves no entities. */
final class WordFile implements NodeFilter {

    /** Marks a cell that is merged with the one above. */
    static final String CONTINUED = "data-continued";

    /** Tracked deletions, the second copy of a text box, and formatting. */
    private static final Set<String> SKIPPED = Set.of("w:del", "w:movefrom", "mc:fallback", "w:ppr", "w:rpr", "w:rt");

    private static final Set<String> CONTAINERS = Set.of("w:p", "w:tbl", "w:tr", "w:tc");

    private final Deque<Element> open = new ArrayDeque<>();

    private WordFile(Element body) {
        open.push(body);
    }

    static Element asHtml(byte[] file) {
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(file))
                .get()) {
            Element body = Jsoup.parse("").body();
            Jsoup.parse(new ByteArrayInputStream(mainPart(zip)), null, "", Parser.xmlParser())
                    .filter(new WordFile(body));
            return body;
        } catch (IOException broken) {
            throw new ValidationException("document-format", "file");
        }
    }

    private static byte[] mainPart(ZipFile zip) throws IOException {
        // Word for the web names it document2.xml.
        ZipArchiveEntry entry = zip.getEntry("word/document.xml");
        entry = entry == null ? zip.getEntry("word/document2.xml") : entry;
        DocumentReader.require(entry != null, "document-format");
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] xml = in.readNBytes(DocumentReader.MAX_MARKUP_BYTES + 1);
            DocumentReader.require(xml.length <= DocumentReader.MAX_MARKUP_BYTES, "document-too-long");
            DocumentReader.requireFewTags(new String(xml, StandardCharsets.ISO_8859_1));
            return xml;
        }
    }

    @Override
    public FilterResult head(Node node, int depth) {
        if (!(node instanceof Element element)) {
            return FilterResult.CONTINUE;
        }
        if (SKIPPED.contains(element.normalName()) || isHidden(element)) {
            return FilterResult.SKIP_ENTIRELY;
        }
        Element parent = open.element();
        switch (element.normalName()) {
            case "w:p" -> open.push(parent.appendElement(paragraphTag(element)));
            case "w:tbl" -> open.push(parent.appendElement("table"));
            case "w:tr" -> open.push(row(element, parent));
            case "w:tc" -> open.push(cell(element, parent));
            case "w:t" ->
                parent.appendText(
                        isRaised(element.parent()) ? Lines.superscript(element.wholeText()) : element.wholeText());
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
            open.pop();
        }
        return FilterResult.CONTINUE;
    }

    /** Residents must not get words that the author has hidden or struck out. */
    private static boolean isHidden(Element run) {
        return run.nameIs("w:r")
                && (isOn(property(run, "w:vanish"))
                        || isOn(property(run, "w:strike"))
                        || isOn(property(run, "w:dstrike")));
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
        if (style != null && style.attr("w:val").matches("(?i)heading[0-9]|title")) {
            return "h2";
        }
        return property(paragraph, "w:numpr") == null ? "p" : "li";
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
    private static @Nullable Element property(Element owner, String name) {
        Element properties = owner.firstElementChild();
        if (properties != null && properties.nameIs("w:tblprex")) {
            properties = properties.nextElementSibling();
        }
        return properties == null
                ? null
                : properties.children().stream()
                        .filter(each -> each.nameIs(name))
                        .findFirst()
                        .orElse(null);
    }
}
