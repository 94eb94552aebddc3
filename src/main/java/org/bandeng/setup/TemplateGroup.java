package org.bandeng.setup;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.Channel;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.wechat.MessageTemplates;
import org.bandeng.wechat.MessageTemplates.Definition;
import org.bandeng.wechat.TemplateField.Kind;

/**
 * The entries of {@code templates.yaml} that share one template as shipped. The office chooses one of its own templates for all of
 * them, and says which of their fields goes into which of the template's.
 *
 * @param name the shipped id without its prefix, such as {@code progress}
 */
public record TemplateGroup(String name, List<Definition> entries) {

    /** The source of a field that always has the same text. */
    public static final String FIXED = "fixed";

    private static final String PLACE = "{ticket.place}";

    /** The value that a caption asks for. */
    private static final List<Map.Entry<Pattern, String>> BY_CAPTION = List.of(
            Map.entry(Pattern.compile("地点|地址|位置|区域|小区|楼栋|房屋|房号"), PLACE),
            Map.entry(Pattern.compile("状态|进度|进展|结果"), "{ticket.status}"));

    /** What a field of the office's template gets: a shipped field by its key, the time of sending, or the fixed text. */
    public record Filling(String key, String source, String text) {}

    public static List<TemplateGroup> shipped() {
        return MessageTemplates.shipped().stream()
                .collect(Collectors.groupingBy(Definition::id, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group ->
                        new TemplateGroup(group.getKey().replace(MessageTemplates.SANDBOX_ID, ""), group.getValue()))
                .toList();
    }

    public Channel channel() {
        return entries.get(0).channel();
    }

    /** Returns the id of the template that delivers this group's first notice; empty if none does. */
    public Optional<String> idIn(List<Definition> usable) {
        return usable.stream()
                .filter(each -> each.channel() == channel()
                        && each.notices().contains(entries.get(0).notices().get(0)))
                .map(Definition::id)
                .findFirst();
    }

    /** Returns whether one of the group's notices has no template, neither its own nor a borrowed one. */
    public boolean lacksRouteIn(NoticeTemplates templates) {
        return entries.stream()
                .flatMap(entry -> entry.notices().stream())
                .anyMatch(notice -> templates.routesFor(notice).isEmpty());
    }

    /** Returns the sources that a field can take, those of its own type first. */
    public List<String> sourcesFor(Kind kind) {
        Map<String, Kind> all = new LinkedHashMap<>();
        entries.get(0).fields().forEach(field -> all.put(field.key(), field.kind()));
        if (!all.containsValue(Kind.TIME)) {
            all.put(MessageTemplates.NOW, Kind.TIME);
        }
        return all.entrySet().stream()
                .filter(source -> fits(source.getValue(), kind))
                .sorted(Comparator.comparing(source -> source.getValue() != kind))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean fits(Kind source, Kind field) {
        return field == source
                || field == Kind.THING
                || (field == Kind.NUMBER && source == Kind.CHARACTER_STRING)
                || (field == Kind.DATE && source == Kind.TIME);
    }

    /** Returns what the entries put into a source, without repetitions. */
    public List<String> textsOf(String source) {
        return entries.stream().map(entry -> valueOf(entry, source)).distinct().toList();
    }

    /**
     * Proposes a filling for each field, in the order of the fields. A caption such as 地点 gets its own value first. Other text
     * fields choose last, because anything fits them.
     *
     * @param captions by the key of the field
     */
    public List<Filling> suggest(Map<String, Kind> fields, Map<String, String> captions) {
        Map<String, String> wanted = new HashMap<>();
        captions.forEach((key, caption) -> BY_CAPTION.stream()
                .filter(each -> fields.get(key) == Kind.THING
                        && each.getKey().matcher(caption).find())
                .findFirst()
                .ifPresent(each -> wanted.put(key, each.getValue())));
        Map<String, String> sources = new HashMap<>();
        fields.forEach(
                (key, kind) -> take(sources, key, kind, source -> textOf(source).equals(wanted.get(key))));
        fields.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        field -> wanted.containsKey(field.getKey()) ? 2 : field.getValue() == Kind.THING ? 1 : 0))
                .forEach(field -> take(
                        sources,
                        field.getKey(),
                        field.getValue(),
                        source -> wanted.containsKey(field.getKey())
                                ? isRemark(source)
                                : !textOf(source).equals(PLACE)));
        return fields.entrySet().stream()
                .map(field -> sources.containsKey(field.getKey())
                        ? new Filling(field.getKey(), sources.getOrDefault(field.getKey(), FIXED), "")
                        : new Filling(field.getKey(), FIXED, neutralText(field.getValue())))
                .toList();
    }

    private void take(Map<String, String> sources, String key, Kind kind, Predicate<String> suits) {
        sourcesFor(kind).stream()
                .filter(source -> !sources.containsValue(source) && suits.test(source))
                .findFirst()
                .ifPresent(source -> sources.putIfAbsent(key, source));
    }

    private String textOf(String source) {
        return valueOf(entries.get(0), source);
    }

    /** Whether a source is a sentence that can stand under any caption. */
    private boolean isRemark(String source) {
        return Kind.ofKey(source).equals(Optional.of(Kind.THING))
                && !textOf(source).matches("\\{(?:ticket\\..*|title)}");
    }

    /** WeChat refuses an empty field. Returns a text that claims nothing; empty if only the office can know one. */
    private static String neutralText(Kind kind) {
        return switch (kind) {
            case THING, SHORT_THING, PHRASE -> "请查看";
            case CHARACTER_STRING, SYMBOL -> "-";
            case NUMBER -> "0";
            default -> "";
        };
    }

    /**
     * Returns the file with this group's entries set to a template. Other entries, the comments between them and the notices that
     * the office has listed stay.
     *
     * @throws ValidationException if a filling does not fit its field, or if none says what the message is about
     */
    public String writeInto(String file, String id, List<Filling> fillings) {
        ValidationException.require(id.matches("[\\w-]{2,100}"), "template-id", "");
        fillings.forEach(this::check);
        ValidationException.require(
                fillings.stream().anyMatch(each -> Kind.ofKey(each.source).equals(Optional.of(Kind.THING))),
                "template-mute",
                "");
        String text = file.isEmpty() || file.endsWith("\n") ? file : file + "\n";
        for (Definition entry : entries) {
            Matcher old = Pattern.compile(
                            "(?m)^" + Pattern.quote(entry.name()) + ":[^\\n]*+\\n(?:[\\r\\n]*+[ \\t][^\\n]*+\\n)*+")
                    .matcher(text);
            text = old.find()
                    ? text.substring(0, old.start())
                            + block(entry, id, fillings, old.group())
                            + text.substring(old.end())
                    : text + "\n" + block(entry, id, fillings, "");
        }
        return text;
    }

    /** Returns the file with this group's entries as they are shipped, so that a real account has no template for them. */
    public String resetIn(String file) {
        Definition first = entries.get(0);
        return writeInto(
                file,
                first.id(),
                first.fields().stream()
                        .map(field -> new Filling(field.key(), field.key(), ""))
                        .toList());
    }

    private void check(Filling filling) {
        Kind kind = Kind.ofKey(filling.key).orElseThrow(() -> new ValidationException("template-field", ""));
        if (filling.source.equals(FIXED)) {
            boolean plain = filling.text.chars().noneMatch(c -> c == '{' || c == '}');
            ValidationException.require(plain && kind.takes(filling.text), "template-text", "text-" + filling.key);
        } else {
            ValidationException.require(sourcesFor(kind).contains(filling.source), "invalid", "source-" + filling.key);
        }
    }

    private static String block(Definition entry, String id, List<Filling> fillings, String old) {
        Matcher listed = Pattern.compile("(?m)^ {2}for:[^\\n]*+\\n(?: {2}[ -][^\\n]*+\\n)*+")
                .matcher(old);
        StringBuilder block = new StringBuilder()
                .append(entry.name() + ":\n  template: " + id + "\n  channel: "
                        + entry.channel().code() + "\n")
                .append(listed.find() ? listed.group() : "  for: " + entry.notices() + "\n")
                .append("  fields:\n");
        for (Filling filling : fillings) {
            String value = quoted(filling.source.equals(FIXED) ? filling.text : valueOf(entry, filling.source));
            boolean oneOf = Kind.ofKey(filling.key).filter(Kind::isListed).isPresent();
            block.append("    " + filling.key + ": "
                    + (oneOf ? "{ value: %1$s, one of: [%1$s] }".formatted(value) : value) + "\n");
        }
        return block.toString();
    }

    private static String valueOf(Definition entry, String source) {
        return entry.fields().stream()
                .filter(field -> field.key().equals(source))
                .map(field -> field.value().text())
                .findFirst()
                .orElse("{" + MessageTemplates.NOW + "}");
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
