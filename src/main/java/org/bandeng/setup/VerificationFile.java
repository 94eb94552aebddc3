package org.bandeng.setup;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.data.Settings;
import org.bandeng.data.ValidationException;

/**
 * The file {@code MP_verify_CODE.txt} that WeChat fetches to see that a domain is ours, or
 * {@code WW_verify_CODE.txt} for 企业微信.
 *
 * @param content a code and nothing else, because the file is public and served from our own address
 */
public record VerificationFile(String name, String content) {

    public static final String WECHAT = "MP_verify_";
    public static final String WECOM = "WW_verify_";

    private static final String NAME_SETTING = ".verification-file";
    private static final String CONTENT_SETTING = ".verification-code";

    /** A browser calls the second download "MP_verify_CODE (1).txt". */
    private static final Pattern NAME =
            Pattern.compile("(MP_verify_|WW_verify_)([A-Za-z0-9]{4,64})(?: ?\\([0-9]+\\))?(?:\\.txt)?");

    private static final Pattern CODE = Pattern.compile("[A-Za-z0-9]{4,64}");

    /**
     * Reads an uploaded file.
     *
     * @throws ValidationException if it is some other file
     */
    public static VerificationFile uploaded(String name, String content) {
        Matcher code = NAME.matcher(name);
        String text = content.replace("\uFEFF", "").strip();
        ValidationException.require(code.matches() && CODE.matcher(text).matches(), "verification-file", "file");
        return new VerificationFile(code.group(1) + code.group(2) + ".txt", text);
    }

    /**
     * Reads the file's name or its content. WeChat puts the same code in both. A bare code is the official account's.
     *
     * @throws ValidationException if the text is neither
     */
    public static VerificationFile pasted(String text) {
        Matcher name = NAME.matcher(text);
        String code = name.matches() ? name.group(2) : text;
        ValidationException.require(CODE.matcher(code).matches(), "verification-file", "code");
        return new VerificationFile((name.matches() ? name.group(1) : WECHAT) + code + ".txt", code);
    }

    /** Returns the file with the prefix {@link #WECHAT} or {@link #WECOM}. */
    public static Optional<VerificationFile> stored(Settings settings, String prefix) {
        String owner = ownerOf(prefix);
        return Optional.of(
                        new VerificationFile(settings.get(owner + NAME_SETTING), settings.get(owner + CONTENT_SETTING)))
                .filter(file -> !file.name.isEmpty());
    }

    public Map<String, String> asSettings() {
        return Map.of(ownerOf(name) + NAME_SETTING, name, ownerOf(name) + CONTENT_SETTING, content);
    }

    private static String ownerOf(String name) {
        return name.startsWith(WECOM) ? "wecom" : "wechat";
    }
}
