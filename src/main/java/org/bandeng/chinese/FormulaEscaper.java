package org.bandeng.chinese;

/**
 * Escapes user input for spreadsheet cells. Spreadsheets execute any cell that starts like a formula, even in a CSV file
 * (OWASP, "CSV Injection").
 */
public final class FormulaEscaper {

    private static final String BEGINNINGS = "=+-@＝＋－＠\t\r\n";
    private static final char QUOTE = '\'';

    private FormulaEscaper() {}

    /** Prefixes a quote if the cell would be read as a formula. */
    public static String escape(String cell) {
        return isFormula(cell, 0) ? QUOTE + cell : cell;
    }

    /** Reverses {@link #escape}. */
    public static String unescape(String cell) {
        return cell.indexOf(QUOTE) == 0 && isFormula(cell, 1) ? cell.substring(1) : cell;
    }

    private static boolean isFormula(String cell, int start) {
        return cell.length() > start && BEGINNINGS.indexOf(cell.charAt(start)) >= 0;
    }
}
