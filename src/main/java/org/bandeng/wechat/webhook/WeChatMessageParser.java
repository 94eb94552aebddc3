package org.bandeng.wechat.webhook;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OpenId;
import org.bandeng.wechat.webhook.WeChatMessage.Body;
import org.jspecify.annotations.Nullable;

/** Reads WeChat's messages and events ("接收普通消息", "接收事件推送", WeChat docs). */
final class WeChatMessageParser {

    /** WeChat's placeholder for stickers and other content that it does not forward. */
    private static final String NOT_PASSED_ON = "【收到不支持的消息类型，暂无法显示】";

    private static final Pattern SENDER = Pattern.compile(
            "<FromUserName>\\s*+(?:<!\\[CDATA\\[)?+\\s*+([A-Za-z0-9_-]{1,64})\\s*+(?:]]>)?+\\s*+</FromUserName>");

    /** The elements that distinguish two subscription events in the same second. */
    private static final List<String> LISTED_IDS = List.of(
            "OpenID",
            "RevokeInfo",
            "SubscribeMsgPopupEvent/List/TemplateId",
            "SubscribeMsgChangeEvent/List/TemplateId",
            "SubscribeMsgSentEvent/List/TemplateId",
            "SubscribeMsgSentEvent/List/MsgID");

    /**
     * Single permissions for web pages, such as 204 for the microphone and 206 for the location. Bandeng stores nothing that it
     * got through them, so their withdrawal leaves nothing to erase.
     */
    private static final Pattern PAGE_PERMISSIONS = Pattern.compile("\\s*20[1-7](?:[,\\s]+20[1-7]){0,6}\\s*");

    /** The scene prefix in a subscribe event's key. Other ways of subscribing have other prefixes. */
    private static final String SCENE = "qrscene_";

    private final Clock clock;

    WeChatMessageParser(Clock clock) {
        this.clock = clock;
    }

    /**
     * Parses a body.
     *
     * @param call distinguishes calls whose bodies have no timestamp
     * @throws MessageXml.UnreadableException if the body is malformed or has no sender
     */
    WeChatMessage parse(String body, String call) {
        MessageXml xml = MessageXml.read(body);
        try {
            OpenId from = new OpenId(xml.get("FromUserName"));
            return new WeChatMessage(from, xml.get("ToUserName"), key(xml, call), sentAt(xml), body(xml));
        } catch (IllegalArgumentException e) {
            throw new MessageXml.UnreadableException("does not say from whom it is");
        }
    }

    /** Returns the deduplication key of an unreadable body. */
    static String keyOfUnreadable(OpenId from, String body) {
        return "raw|" + from.value() + "|" + digest(body);
    }

    /** Guesses the sender of an unreadable body. Uses the first name, because WeChat puts the sender before any user content. */
    static Optional<OpenId> probableSender(String body) {
        Matcher sender = SENDER.matcher(body);
        return sender.find() ? Optional.of(new OpenId(sender.group(1))) : Optional.empty();
    }

    private static Body body(MessageXml xml) {
        String type = xml.get("MsgType").toLowerCase(Locale.ROOT);
        return switch (type) {
            case "text" ->
                xml.get("Content").equals(NOT_PASSED_ON)
                        ? new WeChatMessage.NotPassedOn()
                        : new WeChatMessage.Text(xml.get("Content"), xml.get("bizmsgmenuid"));
            case "image" -> new WeChatMessage.Image(xml.get("PicUrl"), xml.get("MediaId"));
            case "voice" ->
                new WeChatMessage.Voice(
                        xml.get("MediaId"), xml.get("Format"), xml.get("MediaId16K"), xml.get("Recognition"));
            case "video", "shortvideo" ->
                new WeChatMessage.Video(xml.get("MediaId"), xml.get("ThumbMediaId"), type.equals("shortvideo"));
            case "location" -> location(xml);
            case "link" -> new WeChatMessage.Link(xml.get("Title"), xml.get("Description"), xml.get("Url"));
            case "miniprogrampage" -> new WeChatMessage.Link(xml.get("Title"), "", xml.get("PagePath"));
            case "file" -> new WeChatMessage.File(xml.get("Title"), xml.get("FileTotalLen"));
            case "event" -> event(xml);
            default -> new WeChatMessage.UnknownMessage(type);
        };
    }

    private static Body location(MessageXml xml) {
        Double x = number(xml.get("Location_X"));
        Double y = number(xml.get("Location_Y"));
        return x == null || y == null
                ? new WeChatMessage.UnknownMessage("location without coordinates")
                : new WeChatMessage.Location(x, y, xml.get("Scale"), xml.get("Label"));
    }

    /** Parses an event. Event names may be in upper or lower case. */
    private static Body event(MessageXml xml) {
        String event = xml.get("Event").toLowerCase(Locale.ROOT);
        String key = xml.get("EventKey");
        return switch (event) {
            case "subscribe" -> new WeChatMessage.Subscribe(key.startsWith(SCENE) ? key.substring(SCENE.length()) : "");
            case "unsubscribe" -> new WeChatMessage.Unsubscribe();
            case "scan" -> new WeChatMessage.Scan(key);
            case "location" ->
                new WeChatMessage.ReportedLocation(number(xml.get("Latitude")), number(xml.get("Longitude")));
            case "click" -> new WeChatMessage.Click(key);
            case "view", "view_miniprogram" -> new WeChatMessage.View(key, event.equals("view_miniprogram"));
            case "scancode_push", "scancode_waitmsg" ->
                new WeChatMessage.ScanCode(
                        key,
                        xml.get("ScanCodeInfo/ScanType"),
                        xml.get("ScanCodeInfo/ScanResult"),
                        event.equals("scancode_waitmsg"));
            case "pic_sysphoto", "pic_photo_or_album", "pic_weixin" ->
                new WeChatMessage.PictureMenu(event, key, xml.all("SendPicsInfo/PicList/item/PicMd5Sum"));
            case "location_select" ->
                new WeChatMessage.LocationSelect(
                        key, xml.get("SendLocationInfo/Label"), xml.get("SendLocationInfo/Poiname"));
            case "templatesendjobfinish" ->
                new WeChatMessage.TemplateSendJobFinish(xml.get("MsgID"), templateProblem(xml));
            case "subscribe_msg_popup_event" ->
                new WeChatMessage.SubscribeChoices(choices(xml, "SubscribeMsgPopupEvent"));
            case "subscribe_msg_change_event" ->
                new WeChatMessage.SubscribeChoices(choices(xml, "SubscribeMsgChangeEvent"));
            case "subscribe_msg_sent_event" -> new WeChatMessage.SubscribeMsgSent(sent(xml));
            case "masssendjobfinish" ->
                new WeChatMessage.MassSendJobFinish(
                        xml.get("MsgID"), xml.get("Status"), xml.get("SentCount"), xml.get("TotalCount"));
            case "kf_create_session", "kf_close_session" -> new WeChatMessage.KfSession(event, xml.get("KfAccount"));
            case "kf_switch_session" -> new WeChatMessage.KfSession(event, xml.get("ToKfAccount"));
            case "qualification_verify_success",
                    "qualification_verify_fail",
                    "naming_verify_success",
                    "naming_verify_fail",
                    "annual_renew",
                    "verify_expired" ->
                new WeChatMessage.Verification(
                        event, xml.get("ExpiredTime") + xml.get("FailTime"), xml.get("FailReason"));
            case "user_info_modified", "user_authorization_revoke", "user_authorization_cancellation" ->
                authorization(event, xml);
            default -> new WeChatMessage.UnknownEvent(event);
        };
    }

    /** Normalizes the status, whose spacing varies: "failed:user block", "failed: system failed". */
    private static String templateProblem(MessageXml xml) {
        String status = xml.get("Status").toLowerCase(Locale.ROOT).replaceAll("\\s*:\\s*", ": ");
        return status.equals("success") ? "" : status;
    }

    private static List<WeChatMessage.Choice> choices(MessageXml xml, String parent) {
        List<String> templates = xml.all(parent + "/List/TemplateId");
        List<String> statuses = xml.all(parent + "/List/SubscribeStatusString");
        return IntStream.range(0, Math.min(templates.size(), statuses.size()))
                .mapToObj(i -> new WeChatMessage.Choice(
                        templates.get(i).strip(), statuses.get(i).strip().equalsIgnoreCase("accept")))
                .toList();
    }

    private static List<WeChatMessage.Sent> sent(MessageXml xml) {
        String parent = "SubscribeMsgSentEvent/List/";
        List<String> ids = xml.all(parent + "MsgID");
        return IntStream.range(0, ids.size())
                .mapToObj(i -> new WeChatMessage.Sent(
                        at(xml.all(parent + "TemplateId"), i),
                        ids.get(i).strip(),
                        errorCode(at(xml.all(parent + "ErrorCode"), i)),
                        at(xml.all(parent + "ErrorStatus"), i)))
                .toList();
    }

    /** A code that is too long for an int is still an error. */
    private static int errorCode(String text) {
        String digits = text.replaceAll("[^0-9]", "");
        return digits.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt("0" + digits);
    }

    private static String at(List<String> values, int index) {
        return index < values.size() ? values.get(index).strip() : "";
    }

    private static Body authorization(String event, MessageXml xml) {
        String openId = xml.get("OpenID").isEmpty() ? xml.get("FromUserName") : xml.get("OpenID");
        boolean withdrawn = event.equals("user_authorization_revoke")
                ? !PAGE_PERMISSIONS.matcher(xml.get("RevokeInfo")).matches()
                : event.equals("user_authorization_cancellation");
        return new WeChatMessage.UserAuthorization(new OpenId(openId), withdrawn, event);
    }

    /** Parses a number; null if the text is empty or invalid. */
    private static @Nullable Double number(String text) {
        try {
            return text.isEmpty() ? null : Double.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Seconds since 1970, whatever some SDKs say. */
    private Instant sentAt(MessageXml xml) {
        try {
            return Instant.ofEpochSecond(Long.parseLong(xml.get("CreateTime")));
        } catch (NumberFormatException | DateTimeException e) {
            return Instant.now(clock);
        }
    }

    /**
     * Builds the deduplication key. WeChat's docs suggest only sender and second for events, which would lose one of two taps
     * in the same second.
     */
    private static String key(MessageXml xml, String call) {
        String who = xml.get("ToUserName") + "|" + xml.get("FromUserName") + "|";
        if (!xml.get("MsgId").isEmpty()) {
            return "msg|" + who + xml.get("MsgId");
        }
        String when = xml.get("CreateTime").isEmpty() ? call : xml.get("CreateTime");
        if ("event".equalsIgnoreCase(xml.get("MsgType"))) {
            String event = xml.get("Event").toLowerCase(Locale.ROOT);
            String ids = Stream.concat(
                            xml.all("MsgID").stream(), LISTED_IDS.stream().flatMap(name -> xml.all(name).stream()))
                    .map(String::strip)
                    .collect(Collectors.joining(","));
            // The key is stored with the message, and a link code that was refused is still valid.
            String eventKey = xml.get("EventKey");
            String subject = LinkCodes.isInScene(eventKey) ? digest(eventKey) : eventKey;
            return "event|" + who + String.join("|", when, event, subject, ids, xml.get("Status"));
        }
        return "text|" + who + when + "|" + digest(xml.get("Content"));
    }

    private static String digest(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 12);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
    }
}
