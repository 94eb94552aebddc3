package org.bandeng.wechat.webhook;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.OpenId;
import org.jspecify.annotations.Nullable;

/**
 * A message or event in WeChat's own terms ("接收普通消息", "接收事件推送", WeChat docs).
 *
 * @param toUserName the account's {@code gh_} id
 * @param key the deduplication key, unique per message and the same for every delivery
 * @param createTime WeChat's timestamp, or the time of receipt if it is missing
 */
record WeChatMessage(OpenId fromUserName, String toUserName, String key, Instant createTime, Body body) {

    /**
     * The content of a message or event. Types that WeChat adds later become an {@link UnknownMessage} or an {@link
     * UnknownEvent}.
     */
    sealed interface Body {}

    // Messages.

    /**
     * A text message.
     *
     * @param bizMsgMenuId the id of the tapped msgmenu entry; empty if the text was typed
     */
    record Text(String content, String bizMsgMenuId) implements Body {}

    record Image(String picUrl, String mediaId) implements Body {}

    /**
     * A voice message.
     *
     * @param format amr or speex
     * @param mediaId16K the id of the 16 kHz version; empty if there is none
     * @param recognition WeChat's transcription; empty since WeChat stopped providing it, as reported in 2026
     */
    record Voice(String mediaId, String format, String mediaId16K, String recognition) implements Body {}

    /** A video. A {@code shortvideo} was recorded in the chat. */
    record Video(String mediaId, String thumbMediaId, boolean isShort) implements Body {}

    /**
     * A shared location.
     *
     * @param locationX the latitude, which WeChat calls {@code Location_X}
     */
    record Location(double locationX, double locationY, String scale, String label) implements Body {}

    /** A shared page, or the card of a mini program with its path as {@code url}. */
    record Link(String title, String description, String url) implements Body {}

    /** A file. This type occurs but is undocumented, and the file cannot be downloaded. */
    record File(String title, String fileTotalLen) implements Body {}

    /** WeChat's placeholder for stickers and other content that it does not forward. */
    record NotPassedOn() implements Body {}

    record UnknownMessage(String msgType) implements Body {}

    // Events.

    /**
     * A subscription.
     *
     * @param scene the scanned code's scene without {@code qrscene_}; empty if no code was scanned
     */
    record Subscribe(String scene) implements Body {}

    record Unsubscribe() implements Body {}

    /** A subscriber scanned a QR code. */
    record Scan(String scene) implements Body {}

    /** A position that the phone reports every 5 s if staff have enabled it. Missing coordinates are null. */
    record ReportedLocation(
            @Nullable Double latitude, @Nullable Double longitude) implements Body {}

    record Click(String eventKey) implements Body {}

    /** A link or a mini program of the menu was opened. */
    record View(String eventKey, boolean miniProgram) implements Body {}

    /**
     * A scan started from the menu.
     *
     * @param waits whether the resident waits for a reply ({@code scancode_waitmsg})
     */
    record ScanCode(String eventKey, String scanType, String scanResult, boolean waits) implements Body {}

    /** Pictures were chosen from the menu and follow as separate messages. */
    record PictureMenu(String event, String eventKey, List<String> picMd5Sums) implements Body {
        PictureMenu {
            picMd5Sums = List.copyOf(picMd5Sums);
        }
    }

    /** A location message follows. */
    record LocationSelect(String eventKey, String label, String poiname) implements Body {}

    /**
     * The delivery report of a template message.
     *
     * @param problem empty if the message arrived
     */
    record TemplateSendJobFinish(String msgId, String problem) implements Body {}

    /** A resident's consent for each template, given in a prompt or changed later. */
    record SubscribeChoices(List<Choice> choices) implements Body {
        SubscribeChoices {
            choices = List.copyOf(choices);
        }
    }

    record Choice(String templateId, boolean accepted) {}

    /** Delivery reports for subscription messages. */
    record SubscribeMsgSent(List<Sent> sent) implements Body {
        SubscribeMsgSent {
            sent = List.copyOf(sent);
        }
    }

    /**
     * The delivery report of one subscription message.
     *
     * @param errorCode 0 if the message arrived
     */
    record Sent(String templateId, String msgId, int errorCode, String errorStatus) {}

    /** A mass message from staff has finished sending. */
    record MassSendJobFinish(String msgId, String status, String sentCount, String totalCount) implements Body {}

    /** WeChat's customer service desk accepted, transferred or closed the chat. */
    record KfSession(String event, String kfAccount) implements Body {}

    /** The account's verification status, which determines its API permissions. */
    record Verification(String event, String time, String failReason) implements Body {}

    /** The resident changed or withdrew their consent, or closed their WeChat account. */
    record UserAuthorization(OpenId openId, boolean withdrawn, String event) implements Body {}

    record UnknownEvent(String event) implements Body {}
}
