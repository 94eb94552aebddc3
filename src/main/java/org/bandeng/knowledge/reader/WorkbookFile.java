package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.nlu.passage.Passages;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Spreadsheets;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;

/** Reads what a workbook shows. Hidden sheets, rows and columns often hold old or internal prices. */
final class WorkbookFile {

    /** Enough for the largest file that has a document's worth of cells, and little enough to run beside an import. */
    private static final long MAX_HEAP_BYTES = 30_000_000;

    private WorkbookFile() {}

    static DocumentText of(byte[] bytes) {
        List<Sheet> all = sheets(bytes);
        List<SheetFormatting> formattings = SheetFormatting.of(bytes, all);
        List<Integer> sheets = IntStream.range(0, all.size())
                .filter(i -> !all.get(i).hidden()
                        && !all.get(i).isSample()
                        && !all.get(i).rows().isEmpty())
                .boxed()
                .toList();
        Lines lines = new Lines();
        List<Warning> warnings = new ArrayList<>();
        for (int index : sheets) {
            Sheet sheet = all.get(index);
            SheetFormatting formatting = formattings.get(index);
            if (sheets.size() > 1) {
                lines.add(Passages.SHEET + sheet.name());
            }
            TableRows table = new TableRows(lines);
            int margin = margin(sheet);
            for (Sheet.Row row : sheet.rows()) {
                List<String> cells = cells(sheet, row, margin, formatting);
                if (row.hidden()) {
                    table.skip(cells);
                } else if (sheet.delimited()) {
                    table.addDelimited(cells, true, List.of());
                } else {
                    table.add(cells, false);
                }
            }
            table.end();
            warnings.addAll(formatting.warnings());
        }
        return new DocumentText(lines.text(), warnings);
    }

    private static List<Sheet> sheets(byte[] bytes) {
        try {
            return Spreadsheets.read(bytes, new MemoryBudget(MAX_HEAP_BYTES));
        } catch (UnreadableSpreadsheetException e) {
            String code = switch (e.reason()) {
                case PASSWORD -> "document-password";
                case TOO_LARGE -> "document-too-large";
                case TOO_MANY_ROWS, TOO_MANY_CELLS, TOO_MUCH_CONTENT -> "document-too-long";
                case DAMAGED, OPEN_QUOTE -> "document-damaged";
                default -> "document-format";
            };
            throw new ValidationException(code, "file");
        }
    }

    /** Returns the number of empty columns on the left. */
    private static int margin(Sheet sheet) {
        return sheet.rows().stream()
                .mapToInt(row ->
                        (int) row.cells().stream().takeWhile(String::isEmpty).count())
                .min()
                .orElse(0);
    }

    private static List<String> cells(Sheet sheet, Sheet.Row row, int margin, SheetFormatting formatting) {
        List<String> cells = new ArrayList<>();
        String text = "";
        int merged = -1;
        for (int column = margin; column < row.cells().size() || column <= merged; column++) {
            if (column > merged) {
                text = Lines.clean(row.cell(column));
                merged = Math.min(row.spans().getOrDefault(column, column), margin + TableRows.MAX_COLUMNS - 1);
            }
            if (!sheet.hiddenColumns().contains(column)) {
                cells.add(row.hidden() ? text : formatting.shown(row.number() - 1, column, text));
            }
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }
}
