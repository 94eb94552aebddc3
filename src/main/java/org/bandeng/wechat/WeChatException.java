package org.bandeng.wechat;

/** Signals an error or an unexpected response from WeChat. */
final class WeChatException extends RuntimeException {

    /** The errcode for an HTTP error or a body that is not a WeChat API response. */
    static final int NO_ERRCODE = Integer.MIN_VALUE;

    private static final int API_UNAUTHORIZED = 48001;

    private final String path;
    private final int errcode;
    private final int httpStatus;

    WeChatException(String path, int httpStatus, int errcode, String errmsg) {
        super(
                errcode == NO_ERRCODE
                        ? "%s answered with HTTP %d: %s".formatted(path, httpStatus, errmsg)
                        : "%s answered %d: %s".formatted(path, errcode, errmsg));
        this.path = path;
        this.errcode = errcode;
        this.httpStatus = httpStatus;
    }

    /** Returns the path of the API that responded. */
    String path() {
        return path;
    }

    int errcode() {
        return errcode;
    }

    /** Returns whether this kind of account may not use the API. */
    boolean lacksRight() {
        return errcode == API_UNAUTHORIZED;
    }

    /** Like {@link #lacksRight}, for a message that was stored. */
    static boolean reportsMissingRight(String message) {
        return message.contains(" answered " + API_UNAUTHORIZED + ":");
    }

    int httpStatus() {
        return httpStatus;
    }
}
