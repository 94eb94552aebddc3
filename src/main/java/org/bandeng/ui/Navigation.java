package org.bandeng.ui;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.account.StaffUser;

/**
 * Says where a staff page belongs: its tile in 设置, its tabs and its section of the manual.
 *
 * @param page the path after {@code /inbox/}
 */
public record Navigation(String page) {

    private static final List<Group> GROUPS = List.of(
            new Group("opening", List.of("setup", "qr")),
            new Group("people", List.of("staff", "directory", "organisations", "leave")),
            new Group("work", List.of("routing", "hours", "today")),
            new Group("bot", List.of("faq", "dialogs", "corrections")),
            new Group("system", List.of("services", "api", "audit", "account")));

    /** Pages that are tabs of one another. A path belongs to the first list that it fits. */
    private static final List<List<String>> TABS =
            List.of(List.of("setup", "wechat"), List.of("outages", "announcements"));

    /** A section of the page of answers, although its address is in the setup guide. */
    private static final String FACTS = "setup/facts";

    private static final Set<String> FOR_EVERYBODY = Set.of("account", "leave");

    private static final Set<String> FOR_DISPATCHERS =
            Set.of("faq", "corrections", "outages", "announcements", "staff");

    private static final Map<String, List<String>> MANUAL = Map.ofEntries(
            Map.entry("opening", List.of("setup", "wechat", "qr", "settings")),
            Map.entry("people", List.of("staff", "directory")),
            Map.entry("organisations", List.of("organisations")),
            Map.entry("routing", List.of("routing", "rules", "hours", "today")),
            Map.entry("phone-report", List.of("report")),
            Map.entry("leave", List.of("leave")),
            Map.entry("merge", List.of("bulk")),
            Map.entry("register", List.of("residents", "households", "buildings", "flats")),
            Map.entry("notices", List.of("outages", "announcements")),
            Map.entry("topics", List.of("topics", "activities", "volunteers", "visits")),
            Map.entry("answers", List.of("faq", "facts", "documents", "answers", "corrections")),
            Map.entry("scripts", List.of("dialogs")),
            Map.entry("figures", List.of("figures")),
            Map.entry("system", List.of("services", "api", "audit", "account")));

    /** Tiles under one heading. */
    public record Group(String name, List<String> tiles) {}

    static Navigation at(String path) {
        return new Navigation(path.replaceFirst("^/inbox/?", ""));
    }

    public List<Group> groups(StaffUser user) {
        return GROUPS.stream()
                .map(group -> new Group(group.name, offered(group.tiles, user)))
                .filter(group -> !group.tiles.isEmpty())
                .toList();
    }

    /** Returns the page's tabs; empty if it stands alone. */
    public List<String> tabs(StaffUser user) {
        return offered(siblings(), user);
    }

    public String currentTab() {
        return siblings().stream().filter(this::isWithin).reduce("", (outer, inner) -> inner);
    }

    /** Returns the anchor in the manual. */
    public String help() {
        String first = siblings().stream()
                .findFirst()
                .orElse(isWithin(FACTS) ? "faq" : page)
                .split("/", 2)[0];
        return MANUAL.entrySet().stream()
                .filter(section -> section.getValue().contains(first))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("daily");
    }

    private List<String> siblings() {
        return TABS.stream()
                .filter(any -> !isWithin(FACTS))
                .filter(tabs -> tabs.stream().anyMatch(this::isWithin))
                .findFirst()
                .orElse(List.of());
    }

    private boolean isWithin(String other) {
        return (page + "/").startsWith(other + "/");
    }

    private static List<String> offered(List<String> pages, StaffUser user) {
        return pages.stream()
                .filter(each -> user.isAdmin()
                        || FOR_EVERYBODY.contains(each)
                        || (user.isDispatcher() && FOR_DISPATCHERS.contains(each)))
                .toList();
    }
}
