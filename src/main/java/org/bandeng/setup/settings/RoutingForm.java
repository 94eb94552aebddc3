package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.CHOICE;
import static org.bandeng.setup.settings.Table.Input.CHOICES;
import static org.bandeng.setup.settings.Table.Input.FIXED;
import static org.bandeng.setup.settings.Table.Input.LINES;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.yaml.YamlMap;
import reactor.core.publisher.Mono;

/** The form for ticket routing rules and the deadlines of each level. */
class RoutingForm extends SettingsForm {

    private static final List<String> LEVELS = List.of("building", "compound", "community", "street");
    private static final List<String> UNITS = List.of("m", "h", "d");
    private static final List<String> CHINESE_UNITS = List.of("分钟", "小时", "天");

    RoutingForm(PublishedDialogs dialogs, DialogPublisher publisher) {
        super("routing", "routing.yaml", dialogs, publisher);
    }

    @Override
    public List<Table> read(String text) {
        Optional<YamlMap> top = parse(text);
        List<Map<String, String>> routes = rows(text, "routes");
        Table.Column accept = optional("accept", TEXT);
        Table.Column resolve = optional("resolve", TEXT);
        return Stream.of(
                        new Table(
                                "routes",
                                List.of(
                                        optional("order", TEXT),
                                        optional("for", CHOICES).with(categories()),
                                        optional("places", LINES),
                                        optional("urgent", CHOICE).with("table.routes.urgent.", "true", "false"),
                                        optional("hours", CHOICE).with("rules.", "open", "closed"),
                                        required("level", CHOICE).with("level.", LEVELS.toArray(String[]::new)),
                                        optional("role", TEXT),
                                        accept,
                                        resolve),
                                IntStream.range(0, routes.size())
                                        .mapToObj(i -> with(routes.get(i), "order", String.valueOf(i + 1)))
                                        .toList(),
                                1),
                        new Table(
                                "levels",
                                List.of(
                                        required("level", FIXED).with("level.", LEVELS.toArray(String[]::new)),
                                        optional("role", TEXT),
                                        optional("office", TEXT),
                                        accept,
                                        resolve),
                                LEVELS.stream()
                                        .map(level ->
                                                with(row(top.flatMap(map -> map.map("levels")), level), "level", level))
                                        .toList(),
                                0),
                        new Table("urgent", List.of(accept, resolve), List.of(row(top, "urgent")), 0),
                        new Table("today", List.of(accept, resolve), List.of(row(top, "today")), 0, "today-limits"),
                        new Table(
                                "after",
                                Stream.of("remind", "unconfirmed", "share", "check")
                                        .map(key -> optional(key, TEXT))
                                        .toList(),
                                List.of(row(top, "after")),
                                0),
                        new Table(
                                "work",
                                List.of(
                                        optional("remind", TEXT),
                                        optional("longest-wait", TEXT),
                                        optional("job-limit", TEXT),
                                        optional("photo", CHOICES).with(categories()),
                                        optional("reasons", LINES)),
                                List.of(top.map(SettingsForm::cells).orElse(Map.of())),
                                0),
                        new Table(
                                "answers",
                                List.of(
                                        optional("for", CHOICES).with(categories()),
                                        optional("cost", TEXT),
                                        optional("be-at-home", TEXT)),
                                rows(text, "answers"),
                                1,
                                "usual-answers"))
                .map(table -> withUnits(table, UNITS, CHINESE_UNITS))
                .toList();
    }

    @Override
    public Map<String, Object> write(List<Table> sent) {
        Map<String, Object> top = new HashMap<>();
        for (Table shown : sent) {
            Table table = withUnits(shown, CHINESE_UNITS, UNITS);
            List<Map<String, Object>> rows = table.rows().stream()
                    .map(row -> values(table, row, "for", "places", "photo", "reasons"))
                    .filter(row -> !row.isEmpty())
                    .toList();
            switch (table.name()) {
                case "routes" -> top.put("routes", inOrder(rows));
                case "levels" ->
                    top.put(
                            "levels",
                            rows.stream()
                                    .filter(row -> row.size() > 1)
                                    .collect(Collectors.toMap(
                                            row -> row.remove("level"),
                                            row -> row,
                                            (one, same) -> one,
                                            LinkedHashMap::new)));
                case "answers" -> {
                    if (!rows.isEmpty()) {
                        top.put("answers", rows);
                    }
                }
                case "work" -> rows.forEach(top::putAll);
                default -> rows.forEach(row -> top.put(table.name(), row));
            }
        }
        return top;
    }

    /**
     * Sorts the rules by their entered numbers. A rule given another rule's number takes its position. A rule without a number
     * goes right after the emergency rules, so that it takes effect.
     */
    private static List<Map<String, Object>> inOrder(List<Map<String, Object>> routes) {
        long urgent = routes.stream()
                .takeWhile(route -> "true".equals(route.get("urgent")))
                .count();
        double[] order = new double[routes.size()];
        for (int i = 0; i < order.length; i++) {
            String typed = Normalizer.normalize(String.valueOf(routes.get(i).remove("order")), Normalizer.Form.NFKC);
            long wanted = typed.matches("[0-9]{1,3}") ? Long.parseLong(typed) : urgent + 1;
            order[i] = wanted + Long.signum(wanted - (i + 1)) / 4.0;
        }
        return IntStream.range(0, order.length)
                .boxed()
                .sorted(Comparator.comparingDouble(i -> order[i]))
                .map(routes::get)
                .toList();
    }

    private static Table withUnits(Table table, List<String> from, List<String> to) {
        Pattern span = Pattern.compile("^([0-9]+) ?个?(" + String.join("|", from) + ")$");
        return new Table(
                table.name(),
                table.columns(),
                table.rows().stream()
                        .map(row -> row.entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        cell -> span.matcher(cell.getValue())
                                                .replaceFirst(found ->
                                                        found.group(1) + to.get(from.indexOf(found.group(2)))))))
                        .toList(),
                table.blankRows(),
                table.key());
    }

    private static Map<String, String> row(Optional<YamlMap> parent, String key) {
        return parent.flatMap(map -> map.map(key)).map(SettingsForm::cells).orElse(Map.of());
    }

    private static Map<String, String> with(Map<String, String> row, String column, String value) {
        Map<String, String> more = new HashMap<>(row);
        more.put(column, value);
        return more;
    }

    /** Also refuses a newly ticked category that an earlier rule takes. Whoever ticks it expects an effect. */
    @Override
    public Mono<Void> check(String text) {
        return super.check(text)
                .then(text())
                .doOnNext(present -> {
                    Set<String> taken = new HashSet<>();
                    for (Map<String, String> route : rows(text, "routes")) {
                        List<String> wanted =
                                route.getOrDefault("for", "").lines().toList();
                        wanted.stream()
                                .filter(taken::contains)
                                .filter(category -> !wasTicked(present, category, route))
                                .findFirst()
                                .ifPresent(category -> {
                                    throw problem("a rule above already takes \"%s\"; untick it in one of the two rules"
                                            .formatted(categories().get(category)));
                                });
                        if (Stream.of("places", "urgent", "hours").noneMatch(route::containsKey)) {
                            taken.addAll(wanted);
                        }
                    }
                })
                .then();
    }

    /** Returns whether a rule of the text sends a category to the level of the given rule. */
    private boolean wasTicked(String text, String category, Map<String, String> rule) {
        return rows(text, "routes").stream()
                .filter(each -> Objects.equals(each.get("level"), rule.get("level")))
                .anyMatch(each -> each.getOrDefault("for", "").lines().anyMatch(category::equals));
    }
}
