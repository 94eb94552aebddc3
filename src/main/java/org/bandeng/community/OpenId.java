package org.bandeng.community;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * WeChat's id of a resident at one official account. It is personal data and must never be logged.
 *
 * @param value the id as WeChat sends it
 */
public record OpenId(String value) {

    public static final String OFFICE = "caller-office-";

    /** The prefix of a recipient that stands in for a colleague who has only 企业微信. */
    public static final String STAND_IN = OFFICE + "staff-";

    /** Openids have 28 characters. The limit of 64 leaves room and bounds the length of keys. */
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    public OpenId {
        if (!FORM.matcher(value).matches()) {
            throw new IllegalArgumentException("Not an openid: it has " + value.length() + " characters");
        }
    }

    private static final String CALLER = "caller-";

    private static final String INSIDER = CALLER + "insider-";

    /** Creates a placeholder id for a resident without WeChat. */
    static OpenId ofCaller(UUID id) {
        return new OpenId(CALLER + id);
    }

    /** Returns whether this is a placeholder for a reporter without WeChat, who phoned or had somebody else report. */
    public boolean isCaller() {
        return value.startsWith(CALLER);
    }

    /** Creates a placeholder id for a colleague or a system that reports in its own name. */
    static OpenId ofInsider(UUID id) {
        return new OpenId(INSIDER + id);
    }

    /** Returns whether this is a placeholder for a colleague or a system that has reported in its own name. */
    public boolean isInsider() {
        return value.startsWith(INSIDER);
    }

    /** Returns whether staff must ring this reporter with a result. Nobody rings an office or a colleague. */
    public boolean isToldByPhone() {
        return isCaller() && !isOffice() && !isInsider();
    }

    /** Omits the value, so that it is not logged by mistake. */
    @Override
    public String toString() {
        return "OpenId[…]";
    }

    /** Returns whether this id represents an office instead of a person. */
    public boolean isOffice() {
        return value.startsWith(OFFICE);
    }
}
