package org.bandeng.setup.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.routing.RequestKind;
import org.bandeng.ticket.routing.Routing;
import org.bandeng.ticket.routing.RoutingFile;
import org.bandeng.ticket.routing.TradePolicy;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** The routing form with the grid 谁管哪类事 on top. Only rows that differ from the usual are stored, so the others follow new staff. */
@Component
class TradesForm extends RoutingForm {

    private static final String TRADES = "trades";

    private final AreaRoleRepository areaRoles;
    private final RoleAssignments roles;

    @Autowired
    TradesForm(PublishedDialogs dialogs, DialogPublisher publisher, AreaRoleRepository areaRoles) {
        this(dialogs, publisher, areaRoles, RoleAssignments.EMPTY);
    }

    private TradesForm(
            PublishedDialogs dialogs, DialogPublisher publisher, AreaRoleRepository areaRoles, RoleAssignments roles) {
        super(dialogs, publisher);
        this.areaRoles = areaRoles;
        this.roles = roles;
    }

    @Override
    public Mono<SettingsForm> current() {
        return areaRoles.assignments().map(now -> new TradesForm(dialogs, publisher, areaRoles, now));
    }

    @Override
    public List<Table> read(String text) {
        Routing routing = RoutingFile.read(file, text, categories().keySet(), new ArrayList<>());
        TradePolicy policy = TradePolicy.anywhere(routing, roles);
        Map<String, String> kinds = new LinkedHashMap<>();
        List<Map<String, String>> rows = new ArrayList<>();
        categories().forEach((category, title) -> RequestKind.in(category).forEach(kind -> {
            kinds.put(kind.id(), RequestKind.in(category).size() == 1 ? title : "kind." + kind.id());
            rows.add(row(kind, policy.usualFor(kind), routing.trades().get(kind.id())));
        }));
        Map<String, String> titles = new LinkedHashMap<>();
        roles.titles().forEach(title -> titles.put(title, title));
        List<Table.Column> columns = List.of(
                Table.Column.required("kind", Table.Input.FIXED).with(kinds),
                Table.Column.optional("titles", Table.Input.CHOICES).with(titles),
                Table.Column.optional("people", Table.Input.TEXT),
                Table.Column.optional("usual", Table.Input.HIDDEN));
        return Stream.concat(Stream.of(new Table(TRADES, columns, rows, 0)), super.read(text).stream())
                .toList();
    }

    private Map<String, String> row(RequestKind kind, List<String> usual, @Nullable List<String> chosen) {
        List<String> asked = chosen == null ? usual : chosen;
        List<String> titles = roles.titles();
        return Map.of(
                "kind", kind.id(),
                "titles", asked.stream().filter(titles::contains).collect(Collectors.joining("\n")),
                "people", asked.stream().filter(each -> !titles.contains(each)).collect(Collectors.joining("、")),
                "usual", String.join("\n", usual));
    }

    @Override
    public Map<String, Object> write(List<Table> sent) {
        Map<String, Object> top = super.write(sent.subList(1, sent.size()));
        Table grid = sent.get(0);
        // A client of an earlier release sends no grid.
        Map<String, List<String>> trades = new TreeMap<>(grid.rows().isEmpty() ? stored() : Map.of());
        for (int row = 0; row < grid.rows().size(); row++) {
            List<String> chosen = Stream.concat(grid.cell(row, "titles").lines(), people(grid.cell(row, "people")))
                    .distinct()
                    .toList();
            if (!Set.copyOf(chosen).equals(grid.cell(row, "usual").lines().collect(Collectors.toSet()))) {
                trades.put(grid.cell(row, "kind"), chosen);
            }
        }
        if (!trades.isEmpty()) {
            top.put(TRADES, trades);
        }
        return top;
    }

    private Stream<String> people(String typed) {
        return Stream.of(typed.split("[、,，;；]|(?<=\\p{IsHan})\\h", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(this::known);
    }

    /** Somebody who has left since they were chosen must not block other changes. */
    private String known(String name) {
        if (roles.roles().stream()
                        .noneMatch(post ->
                                post.holder().name().equals(name) || post.role().equals(name))
                && stored().values().stream().noneMatch(chosen -> chosen.contains(name))) {
            throw problem("nobody with a role is called \"%s\"".formatted(name));
        }
        return name;
    }

    private Map<String, List<String>> stored() {
        return dialogs.release().config(Routing.class).trades();
    }
}
