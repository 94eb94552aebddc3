package org.bandeng.chinese;

import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/**
 * Removes HTML from user input. WeChat renders {@code <a href="…">} as a link in any message that the account sends ("发送客服消息",
 * 文本消息). Text typed by residents or staff must not become a link.
 */
public final class Markup {

    /** Matches an unclosed bracket, which would make the parser drop the text after it. */
    private static final Pattern UNCLOSED = Pattern.compile("<(?![^<>]*>)");

    /** An invisible character counts too, because a later step may remove it and leave a tag. */
    private static final Pattern TAG_BEGINS = Pattern.compile("<(?=[a-zA-Z/!?\\p{C}&&[^\\n]])");

    /** A full-width bracket, which looks similar but cannot start a tag. */
    private static final String FULL_WIDTH_BRACKET = "＜";

    private Markup() {}

    /** Removes tags and neutralises anything that could start one. Keeps all other text. Idempotent. */
    public static String strip(String typed) {
        if (typed.indexOf('<') < 0) {
            return typed;
        }
        Element body = body(typed);
        body.select("script, style").remove();
        return TAG_BEGINS.matcher(body.wholeText()).replaceAll(FULL_WIDTH_BRACKET);
    }

    /** Removes tags and puts link captions in 【】. Staff see the account's messages in this form. */
    public static String withLinkCaptions(String sent) {
        if (sent.indexOf('<') < 0) {
            return sent;
        }
        Element body = body(sent);
        body.select("a").forEach(link -> link.replaceWith(new TextNode("【%s】".formatted(link.text()))));
        return body.wholeText();
    }

    /** Parses the text without decoding entities, because WeChat does not treat them as markup. */
    private static Element body(String words) {
        String closed = UNCLOSED.matcher(words).replaceAll(FULL_WIDTH_BRACKET);
        return Jsoup.parseBodyFragment(closed.replace("&", "&amp;")).body();
    }
}
