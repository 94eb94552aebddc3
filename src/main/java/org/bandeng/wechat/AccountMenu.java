package org.bandeng.wechat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.publishing.DialogProperties;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.publishing.ReleaseCheck;
import org.bandeng.yaml.ProblemsException;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** The account's menu: {@code menu.yaml} in the folder of the dialogs, within WeChat's limits ("自定义菜单创建", WeChat docs). */
@Component
@Slf4j
public class AccountMenu implements ReleaseCheck, SmartInitializingSingleton {

    private static final String FILE = "menu.yaml";
    private static final int MAX_TOP = 3;
    private static final int MAX_SUB = 5;
    private static final int MAX_TOP_NAME_BYTES = 16;
    private static final int MAX_SUB_NAME_BYTES = 60;
    private static final int MAX_KEY_BYTES = 128;
    private static final int MAX_URL_BYTES = 1024;

    /** The entry types that send us a key. The key is the text that starts a script. */
    private static final List<String> KEYED = List.of(
            "click",
            "scancode_waitmsg",
            "scancode_push",
            "pic_sysphoto",
            "pic_photo_or_album",
            "pic_weixin",
            "location_select");

    private static final List<String> ALLOWED = List.of(
            "name",
            "entries",
            "view",
            "click",
            "scancode_waitmsg",
            "scancode_push",
            "pic_sysphoto",
            "pic_photo_or_album",
            "pic_weixin",
            "location_select");

    /** Loaded lazily, because the scripts are read in parallel with the startup. */
    private final Supplier<List<Entry>> atStart;

    private final UnaryOperator<Entry> fitToAccount;
    private final WeChatApi api;
    private final PublicAddress address;
    private Supplier<Optional<List<Entry>>> changed = Optional::empty;

    @Autowired
    AccountMenu(
            DialogProperties properties,
            PublishedDialogs dialogs,
            WeChatApi api,
            PublicAddress address,
            WeChatLogin login) {
        this(
                properties,
                () -> dialogs.scriptsOfFolder(),
                api,
                address,
                entry -> login.isAvailable() ? entry : withoutLogin(entry, dialogs));
        // At the start the folder may be newer than the release, and the command "menu publish" means the folder.
        Supplier<String> first = SingletonSupplier.of(() -> textOf(dialogs.release()));
        this.changed = () -> Optional.of(dialogs.release())
                .filter(release -> !textOf(release).equals(first.get()))
                .map(AccountMenu::read);
    }

    /** A page that cannot tell who has opened it gives way to the words whose reply has a signed link to it. */
    private static Entry withoutLogin(Entry entry, PublishedDialogs dialogs) {
        if (entry.type.equals("view") && entry.target.equals("/r/me")) {
            String words = dialogs.notices().render("my-record-words", Map.of());
            return new Entry(entry.name, "click", words.split("/", 2)[0], List.of());
        }
        return new Entry(
                entry.name,
                entry.type,
                entry.target,
                entry.entries.stream().map(each -> withoutLogin(each, dialogs)).toList());
    }

    AccountMenu(DialogProperties properties, Supplier<Scripts> scripts, WeChatApi api, PublicAddress address) {
        this(properties, scripts, api, address, UnaryOperator.identity());
    }

    private AccountMenu(
            DialogProperties properties,
            Supplier<Scripts> scripts,
            WeChatApi api,
            PublicAddress address,
            UnaryOperator<Entry> fitToAccount) {
        this.fitToAccount = fitToAccount;
        Path folder = properties.path().toAbsolutePath().normalize();
        this.atStart = SingletonSupplier.of(() -> read(folder, scripts.get()));
        this.api = api;
        this.address = address;
    }

    @Override
    public void verify(DialogRelease release) {
        check(release);
    }

    /** Aborts startup if the menu has an error. */
    @Override
    public void afterSingletonsInstantiated() {
        log.debug("The menu has {} entries", entries().size());
    }

    /**
     * A menu entry.
     *
     * @param type WeChat's type name; empty for a submenu
     * @param target the key or the page URL
     */
    public record Entry(String name, String type, String target, List<Entry> entries) {
        public Entry {
            entries = List.copyOf(entries);
        }
    }

    /** Returns the entries in the file. Empty if there is no file; the account's menu is then not changed. */
    public List<Entry> entries() {
        return changed.get().orElseGet(atStart).stream().map(fitToAccount).toList();
    }

    /** Publishes the menu to WeChat. Phones show it within five minutes. */
    public Mono<Void> publish() {
        if (entries().isEmpty()) {
            return Mono.error(new IllegalStateException("There is no " + FILE + " in the folder of the dialogs"));
        }
        return Mono.defer(() -> api.createMenu(Map.of("button", buttons(entries()))));
    }

    /** Returns whether the account's menu matches the file. */
    public Mono<Boolean> isPublished() {
        return api.menu()
                .map(menu -> read(menu.path("button")).equals(resolved(entries())))
                .defaultIfEmpty(entries().isEmpty());
    }

    private List<Entry> resolved(List<Entry> some) {
        return some.stream()
                .map(entry -> new Entry(entry.name, entry.type, target(entry), resolved(entry.entries)))
                .toList();
    }

    private static List<Entry> read(JsonNode buttons) {
        return buttons.valueStream()
                .map(button -> {
                    List<Entry> inside = read(button.path("sub_button"));
                    String target =
                            button.path("url").asString(button.path("key").asString(""));
                    return new Entry(
                            button.path("name").asString(""),
                            inside.isEmpty() ? button.path("type").asString("") : "",
                            inside.isEmpty() ? target : "",
                            inside);
                })
                .toList();
    }

    private List<Map<String, Object>> buttons(List<Entry> some) {
        return some.stream().map(this::button).toList();
    }

    private Map<String, Object> button(Entry entry) {
        Map<String, Object> button = new LinkedHashMap<>();
        button.put("name", entry.name);
        if (entry.type.isEmpty()) {
            button.put("sub_button", buttons(entry.entries));
        } else {
            button.put("type", entry.type);
            button.put(entry.type.equals("view") ? "url" : "key", target(entry));
        }
        return button;
    }

    private String target(Entry entry) {
        boolean ours = entry.type.equals("view") && entry.target.startsWith("/");
        return ours
                ? address.get()
                                .orElseThrow(() -> new IllegalStateException(
                                        "The menu leads to \"%s\", but bandeng.public-url is not set"
                                                .formatted(entry.target)))
                        + entry.target
                : entry.target;
    }

    private static List<Entry> read(Path folder, Scripts scripts) {
        Path path = DialogFolder.at(folder).path(FILE);
        if (!Files.exists(path)) {
            return List.of();
        }
        try {
            return read(Files.readString(path), DialogFolder.label(folder, path), scripts);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + path, e);
        }
    }

    /**
     * Checks the menu of a release that is not published yet.
     *
     * @throws ProblemsException if it has errors
     */
    public static void check(DialogRelease release) {
        read(release);
    }

    private static List<Entry> read(DialogRelease release) {
        return release.texts().containsKey(FILE) ? read(textOf(release), FILE, release.scripts()) : List.of();
    }

    private static String textOf(DialogRelease release) {
        return release.texts().getOrDefault(FILE, "");
    }

    private static List<Entry> read(String text, String name, Scripts scripts) {
        YamlFile file = new YamlFile(name);
        List<Entry> entries = new ArrayList<>();
        file.read(text).ifPresent(top -> {
            top.allowOnly(List.of("menu"));
            entries.addAll(entries(top, "menu", MAX_TOP, MAX_TOP_NAME_BYTES, scripts));
        });
        if (!file.problems().isEmpty()) {
            throw new ProblemsException(file.problems());
        }
        return entries;
    }

    private static List<Entry> entries(YamlMap map, String key, int most, int nameBytes, Scripts scripts) {
        List<YamlMap> listed = map.maps(key);
        if (listed.isEmpty() || listed.size() > most) {
            map.problemAt(key, "WeChat takes 1 to %d entries here, not %d".formatted(most, listed.size()));
        }
        return listed.stream().map(each -> entry(each, nameBytes, scripts)).toList();
    }

    private static Entry entry(YamlMap map, int nameBytes, Scripts scripts) {
        map.allowOnly(ALLOWED);
        if (map.has("entries") && nameBytes == MAX_SUB_NAME_BYTES) {
            map.problemAt("entries", "WeChat shows only two levels; move these entries up");
        }
        String name = map.text("name");
        if (bytes(name) > nameBytes) {
            map.problemAt(
                    "name",
                    "\"%s\" has %d bytes, WeChat shows %d (about %d Chinese characters)"
                            .formatted(name, bytes(name), nameBytes, nameBytes / 3));
        }
        if (map.has("entries")) {
            return new Entry(name, "", "", entries(map, "entries", MAX_SUB, MAX_SUB_NAME_BYTES, scripts));
        }
        if (map.has("view")) {
            return new Entry(name, "view", url(map), List.of());
        }
        Optional<String> type = KEYED.stream().filter(map::has).findFirst();
        if (type.isEmpty()) {
            map.problem("\"%s\" does nothing; give it click, view or entries".formatted(name));
            return new Entry(name, "click", "", List.of());
        }
        return new Entry(name, type.get(), key(map, type.get(), scripts), List.of());
    }

    private static String url(YamlMap map) {
        String url = map.text("view");
        if (bytes(url) > MAX_URL_BYTES || !url.matches("/.*|https?://.+")) {
            map.problemAt("view", "a page's address begins with / or https:// and has at most 1024 bytes");
        }
        return url;
    }

    private static String key(YamlMap map, String type, Scripts scripts) {
        String key = map.text(type);
        if (bytes(key) > MAX_KEY_BYTES) {
            map.problemAt(type, "a key has at most 128 bytes");
        }
        if (type.equals("click") && scripts.startedBy(key).isEmpty()) {
            map.problemAt(
                    type, "no script has \"%s\" under \"start\", so a tap would not be understood".formatted(key));
        }
        return key;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
