package org.bandeng.spreadsheet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.lang3.math.NumberUtils;
import org.bandeng.chinese.MarkupSize;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Reads HTML tables and Excel's XML format of 2003. Many office systems export them under the name .xls. */
final class MarkupReader {

    private static final Pattern START = Pattern.compile(
            "\\s*+<(?:\\?xml|!doctype|html|head|body|meta|style|table|workbook)", Pattern.CASE_INSENSITIVE);

    private static final int ENTRY_BYTES = 64;

    private MarkupReader() {}

    static boolean canRead(String text) {
        return START.matcher(text).lookingAt();
    }

    static void read(String text, SheetCollector sheets) {
        sheets.budget().borrow(MarkupSize.estimateBytes(text));
        boolean xml = text.contains("<Worksheet") || text.contains("<ss:Worksheet");
        Document document = xml ? Jsoup.parse(text, Parser.xmlParser()) : Jsoup.parse(text);
        List<Element> tables = document.select(xml ? "Worksheet, ss|Worksheet" : "table");
        if (tables.isEmpty()) {
            throw new UnreadableSpreadsheetException(Reason.OTHER_FORMAT);
        }
        for (Element table : tables) {
            if (xml) {
                readWorksheet(table, sheets);
            } else {
                readTable(table, sheets);
            }
            sheets.endSheet(
                    table.attr("ss:Name"), xml && table.select("Visible").hasText(), false);
        }
    }

    private static void readWorksheet(Element worksheet, SheetCollector sheets) {
        int row = 0;
        for (Element line : worksheet.select("Row, ss|Row")) {
            row = number(line, "ss:Index", row + 1);
            int column = 0;
            for (Element cell : line.children()) {
                column = number(cell, "ss:Index", column + 1);
                Element data = cell.selectFirst("> Data, > ss|Data");
                sheets.put(row - 1, column - 1, data == null ? "" : data.wholeText());
                int across = number(cell, "ss:MergeAcross", 0);
                sheets.merge(row - 1, row - 1 + number(cell, "ss:MergeDown", 0), column - 1, column - 1 + across);
                column += across;
            }
            if (number(line, "ss:Hidden", 0) == 1) {
                sheets.hide(row - 1);
            }
        }
    }

    private static void readTable(Element table, SheetCollector sheets) {
        Map<Integer, Integer> takenUntilRow = new HashMap<>();
        int row = 0;
        for (Element line : table.select("> tr, > * > tr")) {
            int column = 0;
            for (Element cell : line.children()) {
                while (takenUntilRow.getOrDefault(column, -1) >= row) {
                    sheets.budget().take(1);
                    column++;
                }
                int lastRow = row + Math.max(1, number(cell, "rowspan", 1)) - 1;
                int width = Math.min(Math.max(1, number(cell, "colspan", 1)), 1_000);
                sheets.budget().take(width);
                // A table that only lays out other tables has no text of its own.
                sheets.put(row, column, cell.selectFirst("table") == null ? cell.wholeText() : "");
                sheets.merge(row, lastRow, column, column + width - 1);
                for (int end = column + width; column < end; column++) {
                    sheets.budget().borrow(takenUntilRow.put(column, lastRow) == null ? ENTRY_BYTES : 0);
                }
            }
            row++;
        }
    }

    private static int number(Element element, String attribute, int otherwise) {
        return NumberUtils.toInt(element.attr(attribute), otherwise);
    }
}
