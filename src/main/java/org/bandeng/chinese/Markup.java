package org.bandeng.chinese;

import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Tag;

/**
 * Removes HTML from user input. WeChat renders {@code <a href="…">} as a link in any message that the account sends ("发送客服消息",
 * 文本消息). Text typed by residents or staff must not become a link.
 *
 * <p>Other words in angle brackets are text, although an HTML parser would take {@code <A座101>} for a tag.
 */
public final class Markup {

    /** A bracket and, if it begins something in the form of a tag, the slash, the name and the attributes. */
    private static final Pattern BRACKET = Pattern.compile(
            "<(?:(/?)([a-z][a-z0-9]*+)(?:(\\s++[\\w-]++\\s*+=[^<>]*+)|\\s*+/?)>)?", Pattern.CASE_INSENSITIVE);

    /** An invisible character counts too, because a later step may remove it and leave a tag. */
    private static final Pattern TAG_BEGINS = Pattern.compile(
            "<(?=[\\p{C}&&[^\\n]]|/[a-z\\p{C}]|a(?:[\\p{Z}\\p{C}/]|$)|(?-i:a)[^\\p{L}\\p{N}]"
                    + "|br\\s*+/?>|[a-z_]\\w*+\\s++[\\w-]++\\s*+=)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern LINK_TAG_OR_INVISIBLE = Pattern.compile("(?i)<a\\s[^<>]*+>|\\p{C}");
    private static final Pattern LIKE_A_LINK = Pattern.compile("<(?=[aA]\\S)");

    /** A full-width bracket, which looks similar but cannot start a tag. */
    private static final String FULL_WIDTH_BRACKET = "＜";

    /** Several thousand tags. A text with more is not parsed, because a few such requests at once would fill the heap. */
    private static final long MAX_TREE_BYTES = 1_000_000;

    private Markup() {}

    /** Removes HTML tags and neutralises anything that could start a link. Keeps all other text. Idempotent. */
    public static String strip(String typed) {
        if (typed.indexOf('<') < 0) {
            return typed;
        }
        if (MarkupSize.estimateBytes(typed) > MAX_TREE_BYTES) {
            return typed.replace("<", FULL_WIDTH_BRACKET);
        }
        Element body = Jsoup.parseBodyFragment(toHtml(typed)).body();
        body.select("script, style").remove();
        return withoutStrayLinks(TAG_BEGINS.matcher(body.wholeText()).replaceAll(FULL_WIDTH_BRACKET));
    }

    /**
     * Neutralises {@code <A座} if the text has an {@code href} outside its links. The two may come from different fields, and WeChat does
     * not say how strictly it reads a link.
     */
    public static String withoutStrayLinks(String text) {
        Matcher stray = LIKE_A_LINK.matcher(text);
        if (!stray.find()) {
            return text;
        }
        String rest = LINK_TAG_OR_INVISIBLE.matcher(text).replaceAll("");
        return rest.toLowerCase(Locale.ROOT).contains("href") ? stray.replaceAll(FULL_WIDTH_BRACKET) : text;
    }

    /** Removes tags and puts link captions in 【】. Staff see the account's messages in this form. */
    public static String withLinkCaptions(String sent) {
        if (sent.indexOf('<') < 0) {
            return sent;
        }
        Element body = Jsoup.parseBodyFragment(toHtml(sent)).body();
        body.select("a").forEach(link -> link.replaceWith(new TextNode("【%s】".formatted(link.text()))));
        return body.wholeText();
    }

    /** Escapes all but the tags, so the result is not yet safe for a page. Entities are text, as they are in WeChat. */
    public static String toHtml(String text) {
        Set<String> closed = BRACKET.matcher(text)
                .results()
                .filter(found -> "/".equals(found.group(1)))
                .map(found -> found.group(2))
                .collect(Collectors.toSet());
        return BRACKET.matcher(text.replace("&", "&amp;"))
                .replaceAll(found -> isTag(found, closed)
                        ? "$0"
                        : Matcher.quoteReplacement(found.group().replace("<", "&lt;")));
    }

    /** A name alone may be that of a building, so a tag needs attributes or an end. Only a line break has neither. */
    private static boolean isTag(MatchResult found, Set<String> closed) {
        String name = found.group(2);
        return name != null
                && Tag.isKnownTag(name.toLowerCase(Locale.ROOT))
                && (found.group(3) != null || closed.contains(name) || name.equals("br"));
    }
}
