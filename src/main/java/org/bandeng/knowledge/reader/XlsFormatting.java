package org.bandeng.knowledge.reader;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.poi.hssf.record.ObjRecord;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFCellStyle;
import org.apache.poi.hssf.usermodel.HSSFFont;
import org.apache.poi.hssf.usermodel.HSSFRichTextString;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.hssf.util.HSSFColor;
import org.apache.poi.ss.usermodel.CellType;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.jspecify.annotations.Nullable;

/** Finds the cells that the formatting of an .xls workbook hides. */
final class XlsFormatting {

    /** Higher indexes name colours of the system. */
    static final int PALETTE_SIZE = 64;

    private XlsFormatting() {}

    static void read(byte[] file, List<SheetFormatting> sheets) throws IOException {
        try (HSSFWorkbook workbook = new HSSFWorkbook(new ByteArrayInputStream(file), false)) {
            for (int i = 0; i < sheets.size(); i++) {
                HSSFSheet sheet = workbook.getSheetAt(i);
                SheetFormatting found = sheets.get(i);
                sheet.forEach(row -> row.forEach(cell -> found.set(cell.getAddress(), legibilityOf((HSSFCell) cell))));
                sheet.getMergedRegions().forEach(found::merge);
                if (sheet.getSheetConditionalFormatting().getNumConditionalFormattings() > 0) {
                    found.warn(Warning.STYLES);
                }
                if (sheet.getSheet().findFirstRecordBySid(ObjRecord.sid) != null) {
                    found.warn(Warning.SHAPES);
                }
            }
        }
    }

    private static Legibility legibilityOf(HSSFCell cell) {
        if (cell.getCellType() == CellType.BLANK) {
            return Legibility.LEGIBLE;
        }
        HSSFCellStyle style = cell.getCellStyle();
        Legibility font = legibilityOf(style.getFontIndex(), cell);
        if (cell.getCellType() == CellType.STRING) {
            HSSFRichTextString text = cell.getRichStringCellValue();
            for (int run = 0; run < text.numFormattingRuns(); run++) {
                font = legibilityOf(text.getFontOfFormattingRun(run), cell) == font ? font : Legibility.DOUBTFUL;
            }
        }
        boolean shut = cell.getRow().getHeightInPoints() < SheetFormatting.MIN_HEIGHT
                || cell.getSheet().getColumnWidth(cell.getColumnIndex()) / 256.0 < SheetFormatting.MIN_WIDTH;
        return font.and(shut ? Legibility.DOUBTFUL : Legibility.LEGIBLE)
                .and(SheetFormatting.ofFormat(Objects.requireNonNullElse(style.getDataFormatString(), "")));
    }

    private static Legibility legibilityOf(int fontIndex, HSSFCell cell) {
        HSSFWorkbook workbook = cell.getSheet().getWorkbook();
        HSSFFont font = workbook.getFontAt(fontIndex);
        HSSFCellStyle style = cell.getCellStyle();
        Integer ground = switch (style.getFillPattern()) {
            case NO_FILL -> Legibility.WHITE;
            case SOLID_FOREGROUND ->
                style.getFillForegroundColor() < PALETTE_SIZE ? rgb(style.getFillForegroundColorColor()) : null;
            default -> null;
        };
        return font.getStrikeout()
                ? Legibility.HIDDEN
                : Legibility.ofColours(rgb(font.getHSSFColor(workbook)), ground)
                        .and(Legibility.ofSize(font.getFontHeightInPoints()));
    }

    /** The palette lacks the automatic colour, which is black. */
    static int rgb(@Nullable HSSFColor colour) {
        short[] parts = colour == null ? new short[3] : colour.getTriplet();
        return (parts[0] << 16) | (parts[1] << 8) | parts[2];
    }
}
