package org.bandeng.chinese;

import java.util.List;

/** Finds what a text denies: 3号楼 in 不是3号楼 是5号楼. */
public final class Denials {

    /** The words that begin a denial. 是不是 and 在不在 ask, 不在家 says where somebody is, and 关不住 denies no home. */
    public static final String WORDS = "(?<!是)不是|不叫|并非|(?<!(?<![现实])在)[不没]在(?![家意乎])|(?<=[我俺们也都经就在])不住在?";

    /** Its group is what is denied. 不是坏了吗 and 不是我说 deny nothing. */
    public static final TextPattern PATTERN =
            TextPattern.compile("(?:" + WORDS + ")(?![^，,。！!\\s是]{1,10}吗|我说(?!的))((?:(?!而是)[^，,。！!\\s是在了]){1,14}了?)");

    private Denials() {}

    /** Returns the things that are denied. */
    public static List<String> in(String text) {
        return PATTERN.matcher(text).results().map(found -> found.group(1)).toList();
    }

    public static String removeFrom(String text) {
        return PATTERN.replaceAll(text, "").strip();
    }
}
