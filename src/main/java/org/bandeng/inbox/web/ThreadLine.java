package org.bandeng.inbox.web;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Markup;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.ui.Times;
import org.springframework.web.util.UriUtils;

/**
 * A message of a conversation as the page shows it.
 *
 * @param time the formatted time
 * @param canResend whether staff may resend it
 */
public record ThreadLine(Transcript.Line line, String time, boolean canResend) {

    /** Matches a shared location in the transcript. */
    private static final Pattern POSITION =
            Pattern.compile("(.*?) ?[(（]?(-?\\d{1,2}\\.\\d+)[,，] ?(-?\\d{1,3}\\.\\d+)[)）]?", Pattern.DOTALL);

    /** Uses GCJ-02 coordinates, as WeChat does (腾讯位置服务, 调起地图 URI API, 标记点). */
    private static final String MAP =
            "https://apis.map.qq.com/uri/v1/marker?marker=coord:%s,%s;title:%s&referer=bandeng";

    static ThreadLine of(Transcript.Line line, Times times) {
        boolean canResend = switch (line.delivery()) {
            case "failed", "unconfirmed", "held" -> true;
            default -> false;
        };
        return new ThreadLine(line, times.show(line.at()), canResend);
    }

    /** Returns the text, or the card that went in its place. Link URLs are removed from outgoing messages because they are only for the resident. */
    public String words() {
        if (isReplacedByCard()) {
            return String.join(" / ", cardFields());
        }
        return line.inbound() ? line.text() : Markup.withLinkCaptions(line.text());
    }

    /** Returns the map URL of a shared location, or an empty string for other messages. */
    public String map() {
        return line.kind().equals("position") ? mapOf(line.text()) : "";
    }

    /** Returns the link to a map for a text that ends with latitude and longitude; empty for any other. */
    public static String mapOf(String text) {
        Matcher position = POSITION.matcher(text);
        if (!position.matches()) {
            return "";
        }
        String title = position.group(1).isBlank() ? position.group(2) + "," + position.group(3) : position.group(1);
        return MAP.formatted(position.group(2), position.group(3), UriUtils.encode(title, StandardCharsets.UTF_8));
    }

    /** Returns whether it has arrived word for word. A template carries only a part. */
    public boolean arrivedWhole() {
        return line.delivery().equals("sent") && !wentAsCard();
    }

    /** Returns whether a card went out, and the text will not follow. */
    public boolean wentAsCard() {
        return (line.delivery().equals("sent") || line.delivery().equals("unconfirmed"))
                && (line.channel().equals("template") || line.channel().equals("subscribe"));
    }

    /** Returns whether only the card is shown. What staff have typed stays, because the resident reads it on the ticket's page. */
    public boolean isReplacedByCard() {
        return wentAsCard() && !line.card().isEmpty() && !line.author().equals("staff");
    }

    public List<String> cardFields() {
        return line.card().lines().toList();
    }

    /** Returns the sender type, which determines the bubble's position and style. */
    public String side() {
        return line.inbound() ? "resident" : line.author();
    }
}
