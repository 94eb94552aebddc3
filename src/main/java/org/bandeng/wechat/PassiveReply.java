package org.bandeng.wechat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.bandeng.conversation.InboundMessage;

/**
 * The response to a webhook call ("被动回复用户消息", WeChat docs).
 *
 * @param toUserName the resident's openid
 * @param fromUserName the account's {@code gh_} id
 */
record PassiveReply(String toUserName, String fromUserName, Instant createTime) {

    /** The response body when there is no reply. It is never encrypted. */
    static final String NO_REPLY = "success";

    /** Known from practice; WeChat's docs give no limit. */
    static final int MAX_BYTES = 2048;

    /** A reply to text, a picture, voice, video or a location may have one article. Other replies may have eight. */
    private static final int MAX_ARTICLES = 8;

    private static final String ELLIPSIS = "…";

    /** The content of a reply. */
    sealed interface Content {}

    record Text(String content) implements Content {}

    record Image(String mediaId) implements Content {}

    record Voice(String mediaId) implements Content {}

    record Video(String mediaId, String title, String description) implements Content {}

    record Music(String title, String description, String musicUrl, String hqMusicUrl, String thumbMediaId)
            implements Content {}

    record News(List<Article> articles) implements Content {
        News {
            articles = List.copyOf(articles);
            if (articles.isEmpty() || articles.size() > MAX_ARTICLES) {
                throw new IllegalArgumentException("A reply has 1 to " + MAX_ARTICLES + " articles");
            }
        }
    }

    record Article(String title, String description, String picUrl, String url) {}

    /** Transfers the chat to WeChat's customer service desk. An empty account means any agent. */
    record TransferCustomerService(String kfAccount) implements Content {}

    static PassiveReply to(InboundMessage message, Instant now) {
        return new PassiveReply(message.openId().value(), message.account(), now);
    }

    String write(Content content) {
        return "<xml>"
                + MessageXml.element("ToUserName", toUserName)
                + MessageXml.element("FromUserName", fromUserName)
                + "<CreateTime>" + createTime.getEpochSecond() + "</CreateTime>"
                + body(content)
                + "</xml>";
    }

    private static String body(Content content) {
        if (content instanceof Text text) {
            return type("text") + MessageXml.element("Content", truncate(text.content));
        }
        if (content instanceof Image image) {
            return type("image") + within("Image", MessageXml.element("MediaId", image.mediaId));
        }
        if (content instanceof Voice voice) {
            return type("voice") + within("Voice", MessageXml.element("MediaId", voice.mediaId));
        }
        if (content instanceof Video video) {
            return type("video")
                    + within(
                            "Video",
                            MessageXml.element("MediaId", video.mediaId)
                                    + optional("Title", video.title)
                                    + optional("Description", video.description));
        }
        if (content instanceof Music music) {
            return type("music")
                    + within(
                            "Music",
                            optional("Title", music.title)
                                    + optional("Description", music.description)
                                    + optional("MusicUrl", music.musicUrl)
                                    + optional("HQMusicUrl", music.hqMusicUrl)
                                    + MessageXml.element("ThumbMediaId", music.thumbMediaId));
        }
        if (content instanceof News news) {
            return type("news")
                    + "<ArticleCount>" + news.articles.size() + "</ArticleCount>"
                    + within(
                            "Articles",
                            news.articles.stream().map(PassiveReply::article).collect(Collectors.joining()));
        }
        TransferCustomerService transfer = (TransferCustomerService) content;
        return type("transfer_customer_service")
                + (transfer.kfAccount.isEmpty()
                        ? ""
                        : within("TransInfo", MessageXml.element("KfAccount", transfer.kfAccount)));
    }

    private static String article(Article article) {
        return within(
                "item",
                MessageXml.element("Title", article.title)
                        + MessageXml.element("Description", article.description)
                        + MessageXml.element("PicUrl", article.picUrl)
                        + MessageXml.element("Url", article.url));
    }

    private static String type(String type) {
        return MessageXml.element("MsgType", type);
    }

    private static String within(String name, String elements) {
        return "<" + name + ">" + elements + "</" + name + ">";
    }

    private static String optional(String name, String text) {
        return text.isEmpty() ? "" : MessageXml.element(name, text);
    }

    static String encrypted(String encrypt, String signature, String timestamp, String nonce) {
        return "<xml>"
                + MessageXml.element("Encrypt", encrypt)
                + MessageXml.element("MsgSignature", signature)
                + "<TimeStamp>" + timestamp + "</TimeStamp>"
                + MessageXml.element("Nonce", nonce)
                + "</xml>";
    }

    /** Truncates a text to WeChat's byte limit without splitting a character. */
    static String truncate(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES) {
            return text;
        }
        StringBuilder kept = new StringBuilder();
        int room = MAX_BYTES - ELLIPSIS.getBytes(StandardCharsets.UTF_8).length;
        for (int codePoint : text.codePoints().toArray()) {
            String character = Character.toString(codePoint);
            room -= character.getBytes(StandardCharsets.UTF_8).length;
            if (room < 0) {
                break;
            }
            kept.append(character);
        }
        return kept.append(ELLIPSIS).toString();
    }
}
