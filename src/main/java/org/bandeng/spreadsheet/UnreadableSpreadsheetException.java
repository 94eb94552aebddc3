package org.bandeng.spreadsheet;

import org.bandeng.data.Coded;

/** Thrown when a file cannot be turned into sheets. The message {@code spreadsheet.REASON} explains it, given the detail. */
public final class UnreadableSpreadsheetException extends RuntimeException {

    /** Why a file cannot be read. */
    public enum Reason implements Coded {
        /** The detail is the limit in megabytes. */
        TOO_LARGE,
        /** The detail is the limit. */
        TOO_MANY_ROWS,
        /** The detail is the limit. */
        TOO_MANY_CELLS,
        TOO_MUCH_CONTENT,
        ENCODING,
        /** The detail is the row in which the quote begins. */
        OPEN_QUOTE,
        PASSWORD,
        DAMAGED,
        /** A picture, a PDF file, a Word document or another format that is not supported. */
        OTHER_FORMAT,
        /** Another upload has the memory. */
        BUSY
    }

    private final Reason reason;
    private final String detail;

    UnreadableSpreadsheetException(Reason reason) {
        this(reason, "");
    }

    UnreadableSpreadsheetException(Reason reason, Object detail) {
        super((reason.code() + " " + detail).strip());
        this.reason = reason;
        this.detail = detail.toString();
    }

    public Reason reason() {
        return reason;
    }

    public String detail() {
        return detail;
    }
}
