package org.bandeng.sandbox;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.wechat.SandboxMode;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Conditional;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Holds the simulated official account's menu, QR codes and login codes. */
@Component
@Conditional(SandboxMode.class)
public class SimulatedAccount {

    /** The prefix of the URL in the sandbox's QR codes. */
    private static final String QR_URL_PREFIX = "http://weixin.qq.com/q/sandbox-";

    private final AtomicReference<@Nullable JsonNode> menu = new AtomicReference<>();
    private final Map<String, String> openIdByCode = new ConcurrentHashMap<>();

    public void menu(JsonNode published) {
        menu.set(published);
    }

    public Optional<JsonNode> menu() {
        return Optional.ofNullable(menu.get());
    }

    /** One entry of the menu, as a phone shows it. */
    record Entry(String type, String name, String key, String url, List<Entry> entries) {
        static Entry of(JsonNode button) {
            return new Entry(
                    button.path("type").asString(""),
                    button.path("name").asString(""),
                    button.path("key").asString(""),
                    button.path("url").asString(""),
                    button.path("sub_button").valueStream().map(Entry::of).toList());
        }
    }

    public List<Entry> entries() {
        return menu().stream()
                .flatMap(each -> each.path("button").valueStream())
                .map(Entry::of)
                .toList();
    }

    /** Returns the content of the QR code for a scene. */
    public String codeFor(String scene) {
        return QR_URL_PREFIX + scene;
    }

    /** Returns the scene of a QR code, or empty if the code is not this account's. */
    public static Optional<String> sceneOf(String code) {
        return code.startsWith(QR_URL_PREFIX) ? Optional.of(code.substring(QR_URL_PREFIX.length())) : Optional.empty();
    }

    public String loginCode(String openId) {
        String code = RandomCodes.hex(16);
        openIdByCode.put(code, openId);
        return code;
    }

    /** Consumes a single-use login code. Returns its openid, or empty if the code is unknown or used. */
    public Optional<String> useLoginCode(String code) {
        return Optional.ofNullable(openIdByCode.remove(code));
    }
}
