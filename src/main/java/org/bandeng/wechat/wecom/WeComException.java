package org.bandeng.wechat.wecom;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.data.Coded;

/** A failed call to 企业微信. It has no cause, because the client's errors may quote an address with the secret. */
public final class WeComException extends RuntimeException {

    /** The errcode of a call that got no answer of the API. */
    static final int NO_ANSWER = -1;

    /** Nobody among the recipients is valid. */
    static final int NO_RECIPIENT = 81013;

    private static final Pattern CALLER = Pattern.compile("from ip: ?([0-9a-fA-F.:]+)");

    private final int errcode;
    private final String detail;

    /** What the office can do about it. Each has a message {@code wecom.refused.CODE}. */
    public enum Reason implements Coded {
        UNREACHABLE,
        CORP_ID,
        SECRET,
        AGENT_ID,
        ADDRESS,
        USER,
        RATE_LIMIT,
        OTHER
    }

    WeComException(int errcode, String errmsg) {
        super(errcode == NO_ANSWER ? "企业微信 gave no usable answer" : "企业微信 answered " + errcode);
        this.errcode = errcode;
        Matcher caller = CALLER.matcher(errmsg);
        this.detail = reasonOf(errcode) == Reason.ADDRESS && caller.find() ? caller.group(1) : String.valueOf(errcode);
    }

    public Reason reason() {
        return reasonOf(errcode);
    }

    /** Returns our address as the platform sees it if that is the reason, and else the errcode. */
    public String detail() {
        return detail;
    }

    boolean isAboutToken() {
        return errcode == 40014 || errcode == 42001;
    }

    private static Reason reasonOf(int errcode) {
        return switch (errcode) {
            case NO_ANSWER -> Reason.UNREACHABLE;
            case 40013 -> Reason.CORP_ID;
            case 40001, 40091 -> Reason.SECRET;
            case 40056, 301002 -> Reason.AGENT_ID;
            case 45009, 45011, 45033 -> Reason.RATE_LIMIT;
            case 60020 -> Reason.ADDRESS;
            case 40003, 46004, 60011, 60021, 60103, 60111, NO_RECIPIENT -> Reason.USER;
            default -> Reason.OTHER;
        };
    }
}
