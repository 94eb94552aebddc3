package org.bandeng.wechat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.dialog.yaml.DialogFolder;
import org.bandeng.dialog.yaml.FormerNotices;
import org.bandeng.dialog.yaml.NotificationFiles;
import org.bandeng.notification.Channel;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.publishing.ReleaseCheck;
import org.bandeng.publishing.ShippedDialogs;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * The templates in {@code templates.yaml} in the dialog folder. They deliver notifications when no customer-service message is
 * allowed. Without the file there are none. A change applies as soon as it is published.
 */
@Component
@Slf4j
public class MessageTemplates implements NoticeTemplates, ReleaseCheck, SmartInitializingSingleton {

    /** The id prefix of templates that exist only in the sandbox. */
    public static final String SANDBOX_ID = "sandbox-";

    public static final String FILE = "templates.yaml";

    /** The placeholder for the time of sending. Many templates have a field for a time, and some notices have none. */
    public static final String NOW = "now";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    private static final Map<String, Channel> CHANNELS =
            Map.of("template", Channel.TEMPLATE, "subscribe", Channel.SUBSCRIBE);

    private final Supplier<String> published;
    private final BooleanSupplier sandbox;
    private final Clock clock;
    private volatile Parsed parsed = new Parsed("", List.of());

    @Autowired
    MessageTemplates(PublishedDialogs dialogs, WeChatAccount account, Clock clock) {
        this(() -> dialogs.release().texts().getOrDefault(FILE, ""), account::isSandbox, clock);
    }

    MessageTemplates(Path folder, boolean sandbox) {
        this(() -> textIn(folder), () -> sandbox, Clock.systemUTC());
        afterSingletonsInstantiated();
    }

    private MessageTemplates(Supplier<String> published, BooleanSupplier sandbox, Clock clock) {
        this.published = published;
        this.sandbox = sandbox;
        this.clock = clock;
    }

    private record Parsed(String text, List<Definition> definitions) {}

    /** Aborts startup if the file has an error. */
    @Override
    public final void afterSingletonsInstantiated() {
        log.debug("There are {} templates", all().size());
    }

    @Override
    public void verify(DialogRelease release) {
        check(release);
    }

    private List<Definition> all() {
        String text = published.get();
        Parsed last = parsed;
        if (!last.text.equals(text)) {
            last = new Parsed(text, read(text, FILE));
            parsed = last;
        }
        return last.definitions;
    }

    /** Returns the templates that come with the program. Their ids are those of the sandbox. */
    public static List<Definition> shipped() {
        return read(ShippedDialogs.text(FILE), FILE);
    }

    /**
     * A template definition.
     *
     * @param name the name shown to staff
     * @param id WeChat's template id
     * @param notices the notices that it can deliver
     */
    public record Definition(
            String name, String id, Channel channel, List<String> notices, List<TemplateField> fields) {
        public Definition {
            notices = List.copyOf(notices);
            fields = List.copyOf(fields);
        }

        DeliveryRoute route() {
            return new DeliveryRoute(channel, id);
        }
    }

    /** Returns the usable templates. A real account cannot use sandbox templates. */
    public List<Definition> usable() {
        return all().stream()
                .filter(each -> sandbox.getAsBoolean() || !each.id.startsWith(SANDBOX_ID))
                .toList();
    }

    /** Returns subscription routes first, because subscriptions are used up anyway. */
    @Override
    public List<DeliveryRoute> routesFor(String notice) {
        List<Definition> own = templatesFor(notice);
        return Stream.of(Channel.SUBSCRIBE, Channel.TEMPLATE)
                .flatMap(channel -> own.stream().filter(each -> each.channel == channel))
                .map(Definition::route)
                .toList();
    }

    private List<Definition> templatesFor(String notice) {
        List<Definition> own = listing(notice);
        return own.isEmpty() ? StandInNotices.of(notice).map(this::listing).orElse(own) : own;
    }

    private List<Definition> listing(String notice) {
        return usable().stream().filter(each -> each.notices.contains(notice)).toList();
    }

    /**
     * Fills the route's template with a message's values.
     *
     * @throws TemplateField.UnfitException if the template is missing or a value does not fit
     */
    TemplateMessage fill(PendingMessage message, DeliveryRoute route) {
        Definition declared = templatesFor(message.notice()).stream()
                .filter(each -> each.route().equals(route))
                .findFirst()
                .orElseThrow(() -> new TemplateField.UnfitException("is gone: the template is no longer declared"));
        // The alarm of a visit has no ticket, but a place of its own.
        boolean needsPlace =
                StaffMessages.isForStaff(message) || message.notice().matches("visit-(alarm|overdue)");
        Map<String, String> data = new TemplateValues(declared.fields, name -> fact(message, name), needsPlace).byKey();
        return new TemplateMessage(
                message.openId(), declared.id, message.facts().getOrDefault("page", ""), data);
    }

    /** An office's older template may say {@code ticket.number} where a volunteer's notice has {@code number}. */
    private String fact(PendingMessage message, String name) {
        Map<String, String> facts = message.facts();
        // A notice that borrows a template may have no time of its own.
        if (name.equals(NOW) || (name.equals("time") && !facts.containsKey(name))) {
            return LocalDateTime.now(clock).format(TIME);
        }
        return facts.getOrDefault(name, facts.getOrDefault(name.substring(name.indexOf('.') + 1), ""));
    }

    /**
     * Checks the templates of a release that is not published yet.
     *
     * @throws ProblemsException if they have errors
     */
    public static void check(DialogRelease release) {
        Optional.ofNullable(release.texts().get(FILE)).ifPresent(text -> read(text, FILE));
    }

    private static String textIn(Path folder) {
        Path path = DialogFolder.at(folder).path(FILE);
        try {
            return Files.exists(path) ? Files.readString(path) : "";
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + path, e);
        }
    }

    private static List<Definition> read(String text, String name) {
        if (text.isBlank()) {
            return List.of();
        }
        YamlFile file = new YamlFile(name);
        List<Definition> declared = new ArrayList<>();
        file.read(text)
                .ifPresent(
                        top -> top.names().forEach(each -> declared(top, each).ifPresent(declared::add)));
        List<Problem> problems = file.problems();
        if (!problems.isEmpty()) {
            throw new ProblemsException(problems);
        }
        return List.copyOf(declared);
    }

    private static Optional<Definition> declared(YamlMap top, String name) {
        Optional<YamlMap> map = top.map(name);
        if (map.isEmpty()) {
            return Optional.empty();
        }
        YamlMap each = map.get();
        each.allowOnly(List.of("template", "channel", "for", "fields"));
        String channel = each.text("channel");
        if (!CHANNELS.containsKey(channel)) {
            each.problemAt("channel", "\"channel\" is template or subscribe, not \"%s\"".formatted(channel));
        }
        List<String> notices = each.texts("for").stream()
                .flatMap(MessageTemplates::presentNames)
                .distinct()
                .toList();
        if (notices.isEmpty() && !each.texts("for").isEmpty()) {
            log.warn("The template \"{}\" in {} is not used: its notices are no longer sent.", name, FILE);
            return Optional.empty();
        }
        notices.stream()
                .filter(notice ->
                        !notice.equals(URGENT) && !NotificationFiles.names().contains(notice))
                .forEach(notice -> each.problemAt(
                        "for",
                        "there is no notice \"%s\"; did you mean \"%s\"?"
                                .formatted(notice, ClosestName.to(notice, NotificationFiles.names()))));
        List<TemplateField> fields = new ArrayList<>();
        Optional<YamlMap> listed = each.map("fields");
        if (listed.isEmpty()) {
            each.problem("\"%s\" needs \"fields\", as the template has them".formatted(name));
        }
        listed.ifPresent(keys -> keys.names().forEach(key -> field(keys, key).ifPresent(fields::add)));
        return Optional.of(new Definition(
                name, each.text("template"), CHANNELS.getOrDefault(channel, Channel.TEMPLATE), notices, fields));
    }

    /** An office's template goes on delivering what an earlier release called otherwise. */
    private static Stream<String> presentNames(String notice) {
        List<String> successors = FormerNotices.successorsOf(notice);
        boolean present = NotificationFiles.names().contains(notice);
        return present || (successors.isEmpty() && !FormerNotices.contains(notice))
                ? Stream.of(notice)
                : successors.stream();
    }

    private static Optional<TemplateField> field(YamlMap keys, String key) {
        String prefix = key.replaceAll("[0-9]+$", "");
        Optional<TemplateField.Kind> kind = TemplateField.Kind.ofKey(key);
        if (kind.isEmpty()) {
            List<String> prefixes = Stream.of(TemplateField.Kind.values())
                    .map(TemplateField.Kind::prefix)
                    .toList();
            keys.problemAt(
                    key,
                    "WeChat has no field \"%s\"; did you mean \"%s\"? Copy the keys from the console"
                            .formatted(key, ClosestName.to(prefix, prefixes)));
            return Optional.empty();
        }
        boolean listed = kind.get().isListed();
        if (listed && !keys.isMap(key)) {
            keys.problemAt(
                    key, "\"%s\" takes only what the template lists: write { value: …, one of: [ … ] }".formatted(key));
            return Optional.empty();
        }
        Optional<YamlMap> map = listed ? keys.map(key) : Optional.empty();
        Template value = FormerNotices.withCurrentPlaceholders(
                map.map(each -> each.text("value")).orElseGet(() -> listed ? "" : keys.text(key)));
        value.names().stream()
                .filter(used -> !used.equals(NOW) && !NotificationTexts.PLACEHOLDERS.contains(used))
                .forEach(used -> keys.problemAt(
                        key,
                        "a notice knows no \"%s\"; did you mean \"%s\"?"
                                .formatted(used, ClosestName.to(used, NotificationTexts.PLACEHOLDERS))));
        return Optional.of(new TemplateField(
                key, kind.get(), value, map.map(each -> each.texts("one of")).orElse(List.of())));
    }
}
