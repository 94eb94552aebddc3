package org.bandeng.sandbox.web;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.ChangedEvents;
import org.bandeng.account.web.Uploads;
import org.bandeng.chinese.Excerpt;
import org.bandeng.sandbox.Fault;
import org.bandeng.sandbox.Faults;
import org.bandeng.sandbox.Phone;
import org.bandeng.sandbox.Phones;
import org.bandeng.sandbox.SimulatedAccount;
import org.bandeng.sandbox.SimulatedMediaStore;
import org.bandeng.sandbox.SimulatedRights;
import org.bandeng.sandbox.WebhookClient;
import org.bandeng.wechat.SandboxMode;
import org.bandeng.wechat.rights.AccountKind;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.CookieValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Simulates a phone in the browser. A cookie says which; each browser begins as a new resident. */
@Controller
@RequestMapping("/simulator")
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
class SimulatorController {

    static final String COOKIE = "bandeng-phone";
    private static final Duration COOKIE_LIFE = Duration.ofDays(365);

    /** WeChat's limit for pictures. */
    private static final int MAX_PICTURE_BYTES = 10 * 1024 * 1024;

    /** WeChat's limit for voice messages. */
    private static final int MAX_VOICE_BYTES = 2 * 1024 * 1024;

    /** A phone keeps its chat in memory. WeChat itself sends far shorter texts. */
    private static final int MAX_TEXT_LENGTH = 10_000;

    /** An empty response that tells the page to reload the chat. */
    private static final ResponseEntity<Void> CHAT_CHANGED =
            ResponseEntity.noContent().header("HX-Trigger", "changed").build();

    private final Phones phones;
    private final SimulatedMediaStore pictures;
    private final WebhookClient webhookClient;
    private final SimulatedAccount account;
    private final SimulatedRights rights;
    private final Faults faults;
    private final Clock clock;

    /** The form data of a sent message. */
    record MessageForm(
            @Nullable String text,
            @Nullable String choice,
            @Nullable String as) {}

    @GetMapping
    Mono<String> page(
            @CookieValue(name = COOKIE, defaultValue = "") String cookie, ServerWebExchange exchange, Model model) {
        Phone phone = phones.find(cookie)
                .orElseGet(() -> phones.find(Persona.RESIDENT.newOpenId()).orElseThrow());
        remember(phone.openId(), exchange);
        if (phone.lines().isEmpty()) {
            startFollowing(phone);
        }
        show(phone, model);
        return Mono.just("simulator");
    }

    @GetMapping("/chat")
    String chat(@CookieValue(COOKIE) String cookie, Model model) {
        show(phone(cookie), model);
        return "simulator :: chat";
    }

    /** Streams an event whenever this phone's chat gets a new line. */
    @GetMapping(path = "/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    @ResponseBody
    Flux<ServerSentEvent<String>> live(@CookieValue(COOKIE) String cookie) {
        Phone phone = phone(cookie);
        return ChangedEvents.of(phones.changes().filter(phone.openId()::equals));
    }

    @PostMapping("/messages")
    ResponseEntity<Void> say(@CookieValue(COOKIE) String cookie, @ModelAttribute MessageForm said) {
        Phone phone = ensureFollowing(cookie);
        String text = said.text() == null ? "" : Excerpt.start(said.text().strip(), MAX_TEXT_LENGTH);
        if (!text.isEmpty()) {
            Message message = Message.of(text, said);
            phone.renewQuota(message.interaction, Instant.now(clock));
            phones.addResidentMessage(phone, message.shown, "");
            inBackground(webhookClient.sendMessage(phone, message.type, message.elements));
        }
        return CHAT_CHANGED;
    }

    /** A submitted message in WeChat's format. */
    private record Message(String type, Map<String, String> elements, String shown, Phone.Interaction interaction) {

        static Message of(String text, MessageForm said) {
            if (said.choice() != null && !said.choice().isEmpty()) {
                return new Message(
                        "text",
                        ordered("Content", text, "bizmsgmenuid", said.choice()),
                        text,
                        Phone.Interaction.TAPPED_OR_FOLLOWED);
            }
            return switch (said.as() == null ? "" : said.as()) {
                case "mute" -> wrote("voice", ordered("MediaId", SimulatedMediaStore.VOICE, "Format", "amr"), "🔊 语音");
                case "voice" ->
                    wrote(
                            "voice",
                            ordered("MediaId", SimulatedMediaStore.VOICE, "Format", "amr", "Recognition", text),
                            "🔊 " + text);
                case "location" ->
                    wrote(
                            "location",
                            ordered("Location_X", "31.230416", "Location_Y", "121.473701", "Label", text),
                            "📍 " + text);
                default -> wrote("text", ordered("Content", text), text);
            };
        }

        private static Message wrote(String type, Map<String, String> elements, String shown) {
            return new Message(type, elements, shown, Phone.Interaction.WROTE);
        }
    }

    @PostMapping("/pictures")
    Mono<ResponseEntity<Void>> picture(@CookieValue(COOKIE) String cookie, @RequestPart("picture") FilePart file) {
        Phone phone = ensureFollowing(cookie);
        return Uploads.read(file, MAX_PICTURE_BYTES)
                .flatMap(bytes -> pictures.store(bytes).map(mediaId -> {
                    phone.renewQuota(Phone.Interaction.WROTE, Instant.now(clock));
                    boolean video = SimulatedMediaStore.isVideo(bytes);
                    phones.addResidentMessage(phone, video ? "🎬 视频" : "", video ? "" : mediaId);
                    String url = "http://127.0.0.1/simulator/pictures/" + mediaId;
                    inBackground(
                            video
                                    ? webhookClient.sendMessage(
                                            phone, "video", ordered("MediaId", mediaId, "ThumbMediaId", mediaId))
                                    : webhookClient.sendMessage(
                                            phone, "image", ordered("PicUrl", url, "MediaId", mediaId)));
                    return CHAT_CHANGED;
                }));
    }

    /** Sends a recording as WeChat does today: without a transcript. */
    @PostMapping("/voices")
    Mono<ResponseEntity<Void>> voice(@CookieValue(COOKIE) String cookie, @RequestPart("voice") FilePart file) {
        Phone phone = ensureFollowing(cookie);
        return Uploads.read(file, MAX_VOICE_BYTES)
                .flatMap(pictures::store)
                .doOnNext(mediaId -> {
                    phone.renewQuota(Phone.Interaction.WROTE, Instant.now(clock));
                    phones.addResidentMessage(phone, "🔊 语音", "");
                    inBackground(webhookClient.sendMessage(
                            phone, "voice", ordered("MediaId", mediaId, "Format", "amr", "MediaId16K", mediaId)));
                })
                .doOnError(DataBufferLimitException.class, large -> phones.addSystemNotice(phone, "录音不能超过 2 MB"))
                .onErrorComplete(DataBufferLimitException.class)
                .thenReturn(CHAT_CHANGED);
    }

    @GetMapping("/pictures/{mediaId}")
    Mono<ResponseEntity<byte[]>> downloadPicture(@PathVariable String mediaId) {
        return pictures.find(mediaId)
                .map(bytes -> ResponseEntity.ok()
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .body(bytes))
                .switchIfEmpty(Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    /** The form data of a tap on the account's menu. */
    record MenuForm(
            @Nullable String type,
            @Nullable String key,
            @Nullable String url) {}

    @PostMapping("/menu")
    ResponseEntity<Void> menu(@CookieValue(COOKIE) String cookie, @ModelAttribute MenuForm tapped) {
        Phone phone = ensureFollowing(cookie);
        if ("view".equals(tapped.type())) {
            String url = String.valueOf(tapped.url());
            inBackground(webhookClient.sendEvent(phone, ordered("Event", "VIEW", "EventKey", url)));
            return ResponseEntity.noContent().header("HX-Redirect", url).build();
        }
        phone.renewQuota(Phone.Interaction.TAPPED_OR_FOLLOWED, Instant.now(clock));
        inBackground(
                webhookClient.sendEvent(phone, ordered("Event", "CLICK", "EventKey", String.valueOf(tapped.key()))));
        return CHAT_CHANGED;
    }

    /** Simulates scanning a QR code. A resident who does not follow the account yet becomes a follower. */
    @GetMapping("/scan")
    String scan(@CookieValue(name = COOKIE, defaultValue = "") String cookie, @RequestParam String code) {
        Phone phone = phones.find(cookie).orElse(null);
        if (phone == null) {
            return "redirect:/simulator";
        }
        SimulatedAccount.sceneOf(code).ifPresent(scene -> {
            phones.addSystemNotice(phone, "扫了二维码");
            if (phone.isFollowing()) {
                phone.renewQuota(Phone.Interaction.TAPPED_OR_FOLLOWED, Instant.now(clock));
                inBackground(webhookClient.sendEvent(phone, ordered("Event", "SCAN", "EventKey", scene)));
            } else {
                startFollowing(phone, "qrscene_" + scene);
            }
        });
        return "redirect:/simulator";
    }

    /** Simulates the resident's consent to one subscription message with a template. */
    @PostMapping("/consent")
    ResponseEntity<Void> consent(@CookieValue(COOKIE) String cookie, @ModelAttribute Consent consent) {
        Phone phone = ensureFollowing(cookie);
        inBackground(webhookClient.sendConsent(phone, String.valueOf(consent.template())));
        return CHAT_CHANGED;
    }

    /** The template that the resident consents to. */
    record Consent(@Nullable String template) {}

    /** The faults to switch on; null or empty switches all off. */
    record FaultsForm(@Nullable List<String> fault) {}

    @PostMapping("/faults")
    ResponseEntity<Void> faults(@ModelAttribute FaultsForm chosen) {
        List<String> codes = chosen.fault() == null ? List.of() : chosen.fault();
        faults.set(Stream.of(Fault.values())
                .filter(fault -> codes.contains(fault.code()))
                .collect(Collectors.toSet()));
        return CHAT_CHANGED;
    }

    @PostMapping("/follow")
    ResponseEntity<Void> follow(@CookieValue(COOKIE) String cookie) {
        ensureFollowing(cookie);
        return CHAT_CHANGED;
    }

    @PostMapping("/unfollow")
    ResponseEntity<Void> unfollow(@CookieValue(COOKIE) String cookie) {
        Phone phone = phone(cookie);
        phone.setFollowing(false);
        phones.addSystemNotice(phone, Phones.UNFOLLOWED);
        inBackground(webhookClient.sendEvent(phone, ordered("Event", "unsubscribe", "EventKey", "")));
        return CHAT_CHANGED;
    }

    /** Makes this the phone that the browser shows, and the one that it returns to for the same persona. */
    static void remember(String openId, ServerWebExchange exchange) {
        for (String name : List.of(COOKIE, Persona.of(openId).cookieName())) {
            exchange.getResponse()
                    .addCookie(ResponseCookie.from(name, openId)
                            .path("/")
                            .maxAge(COOKIE_LIFE)
                            .httpOnly(true)
                            .sameSite("Lax")
                            .build());
        }
    }

    private void startFollowing(Phone phone) {
        startFollowing(phone, "");
    }

    private void startFollowing(Phone phone, String eventKey) {
        phone.setFollowing(true);
        phone.renewQuota(Phone.Interaction.TAPPED_OR_FOLLOWED, Instant.now(clock));
        phones.addSystemNotice(phone, "已关注");
        inBackground(webhookClient.sendEvent(phone, ordered("Event", "subscribe", "EventKey", eventKey)));
    }

    /** Returns the phone, first making it follow the account if it does not. */
    private Phone ensureFollowing(String cookie) {
        Phone phone = phone(cookie);
        if (!phone.isFollowing()) {
            startFollowing(phone);
        }
        return phone;
    }

    private Phone phone(String cookie) {
        return phones.find(cookie)
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.BAD_REQUEST, "Open /simulator first"));
    }

    private void show(Phone phone, Model model) {
        model.addAttribute("menu", rights.hasMenu() ? account.entries() : List.of());
        model.addAttribute(
                "personas", Stream.of(Persona.values()).map(Persona::code).toList());
        model.addAttribute("persona", Persona.of(phone.openId()).code());
        model.addAttribute("kinds", AccountKind.values());
        model.addAttribute("kind", rights.kind());
        model.addAttribute("faults", Fault.values());
        model.addAttribute("on", faults.all());
        model.addAttribute("bubbles", phone.lines().stream().map(Bubble::of).toList());
        model.addAttribute("following", phone.isFollowing());
    }

    /** Starts the call without waiting; the phone shows the reply when it arrives. {@link WebhookClient} handles every failure. */
    private static void inBackground(Mono<Void> call) {
        call.subscribe();
    }

    private static Map<String, String> ordered(String... pairs) {
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
