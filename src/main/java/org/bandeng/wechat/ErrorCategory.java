package org.bandeng.wechat;

import java.util.Set;

/** Groups WeChat's errcodes by how the caller should react ("全局返回码", WeChat docs, and reported practice). */
public enum ErrorCategory {
    /** The access token is invalid. Refresh it and retry once. */
    REFRESH_TOKEN(40001, 40014, 41001, 42001),
    /** WeChat is busy. Retry later. */
    RETRY(-1, 61450),
    /** The rate limit is exceeded. Retry in a minute. */
    SLOW_DOWN(45011, 43108),
    /** This resident has had too many template messages. Others are not affected. */
    RECIPIENT_LIMIT(43117),
    /** The resident got the same message less than a minute ago. */
    DUPLICATE(40241),
    /** WeChat reviews this message and may deliver it later. */
    IN_REVIEW(40252),
    /** WeChat blocks this message's content. The template still works for other content. */
    CONTENT_BLOCKED(40249),
    /** This kind of account may not make the call. A 订阅号 or a test account gets it for menu messages. */
    ACCOUNT_TYPE(40200),
    /** The daily quota is used up. Retry after midnight in Beijing. */
    DAILY_QUOTA(45009),
    /** The messaging window is closed until the resident writes again. */
    WINDOW_CLOSED(45015),
    /** The quota of the resident's last interaction is used up. */
    USED_UP(45047),
    /** The resident does not follow the account. */
    UNFOLLOWED(43004, 50005),
    /** The resident refuses these messages. */
    REFUSED(43101, 48002),
    /** The call will never succeed for this resident. */
    GIVE_UP(40003, 43019, 45080, 45081, 46004, 50002, 70000),
    /** The page visitor must sign in through WeChat again. */
    LOGIN_AGAIN(40029, 40030, 40163, 42002, 42003, 42007),
    /** This template is invalid. Others may still work. */
    TEMPLATE_GONE(40037, 43107, 43116),
    /** The operator must fix something in the WeChat console. Until then, the API or the whole account is unusable. */
    TELL_STAFF(
            40013, 40125, 40164, 40243, 48001, 48004, 48006, 48008, 50001, 50004, 50007, 61004, 65400, 89501, 89502,
            89503, 89504, 89505, 89506, 89507),
    /** Our request was wrong, or the errcode is unknown. */
    BAD_REQUEST;

    private final Set<Integer> codes;

    ErrorCategory(Integer... codes) {
        this.codes = Set.of(codes);
    }

    public static ErrorCategory of(int errcode) {
        for (ErrorCategory each : values()) {
            if (each.codes.contains(errcode)) {
                return each;
            }
        }
        return BAD_REQUEST;
    }
}
