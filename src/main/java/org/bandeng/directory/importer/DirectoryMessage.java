package org.bandeng.directory.importer;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import org.bandeng.spreadsheet.CellText;

/**
 * What the user is told about a part of a directory file.
 *
 * @param rows such as 3 or 3, 5-9; empty for the whole file
 * @param column the file's own header; empty for whole rows
 * @param key a key in {@code messages.properties}
 */
public record DirectoryMessage(String file, String rows, String column, String key, List<String> arguments) {

    public DirectoryMessage {
        arguments = List.copyOf(arguments);
    }

    /** Formats the message as one English line for the console. */
    @Override
    public String toString() {
        return (file.isEmpty() ? "" : file + ": ")
                + (rows.isEmpty() ? "" : (rows.matches("[0-9]+") ? "row " : "rows ") + rows + ": ")
                + (column.isEmpty() ? "" : "column " + column + ": ")
                + CellText.oneLine(MessageFormat.format(english().getString(key), arguments.toArray()));
    }

    /** Formats the message as one Chinese line for the console. */
    public String inChinese() {
        String format = ResourceBundle.getBundle("messages", Locale.ROOT).getString(key);
        return file + (rows.isEmpty() ? "" : " 第 " + rows + " 行") + (column.isEmpty() ? "" : "“" + column + "”列") + "："
                + CellText.oneLine(MessageFormat.format(format, arguments.toArray()));
    }

    static ResourceBundle english() {
        return ResourceBundle.getBundle("messages", Locale.ENGLISH);
    }
}
