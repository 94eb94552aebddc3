package org.bandeng.ui;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.account.StaffUser;

/**
 * Says where a staff page belongs: its entry in the sidebar of 设置, its tabs and its section of the manual.
 *
 * @param page the path after {@code /inbox/}
 */
public record Navigation(String page) {

    private static final String SETTINGS = "settings";

    private static final List<Group> GROUPS = List.of(
            new Group("opening", List.of("setup", "wechat", "qr")),
            new Group("people", List.of("staff", "directory", "organisations", "leave")),
            new Group("work", List.of("routing", "hours", "today")),
            new Group("bot", List.of("faq", "dialogs", "corrections")),
            new Group("system", List.of("services", "api", "audit", "account")));

    /** Pages that belong to another page's entry, although their address does not say so. */
    private static final Map<String, String> PARENTS =
            Map.of("setup/facts", "faq", "facts", "faq", "documents", "faq", "answers", "faq", "rules", "routing");

    /** Pages that are tabs of one another. */
    private static final List<List<String>> TABS =
            List.of(List.of("outages", "announcements"), List.of("topics", "activities", "volunteers", "visits"));

    private static final Set<String> FOR_EVERYBODY = Set.of("account", "leave");

    private static final Set<String> FOR_HANDLERS = Set.of("topics", "activities", "volunteers");

    private static final Set<String> FOR_DISPATCHERS =
            Set.of("faq", "corrections", "outages", "announcements", "staff", "visits");

    /** The pages of each section of the manual, by its chapter and anchor. */
    private static final Map<String, List<String>> MANUAL = Map.ofEntries(
            Map.entry("import#opening", List.of("setup", "wechat", "qr", SETTINGS)),
            Map.entry("import#people", List.of("staff", "directory")),
            Map.entry("daily#organisations", List.of("organisations")),
            Map.entry("import#routing", List.of("routing", "hours", "today")),
            Map.entry("daily#phone-report", List.of("report")),
            Map.entry("daily#leave", List.of("leave")),
            Map.entry("daily#merge", List.of("bulk")),
            Map.entry("import#register", List.of("residents", "households", "buildings", "flats")),
            Map.entry("community#notices", List.of("outages", "announcements")),
            Map.entry("community#topics", List.of("topics", "activities", "volunteers", "visits")),
            Map.entry("bot#answers", List.of("faq", "corrections")),
            Map.entry("bot#scripts", List.of("dialogs")),
            Map.entry("community#figures", List.of("figures")),
            Map.entry("daily#system", List.of("services", "api", "audit", "account")));

    /** Entries under one heading. */
    public record Group(String name, List<String> entries) {}

    static Navigation at(String path) {
        return new Navigation(path.replaceFirst("^/inbox/?", ""));
    }

    /** Returns the entry or tab that is marked on this page. */
    public String current() {
        String first = page.split("/", 2)[0];
        return PARENTS.getOrDefault(page, PARENTS.getOrDefault(first, first));
    }

    public boolean isInSettings() {
        return page.equals(SETTINGS) || GROUPS.stream().anyMatch(group -> group.entries.contains(current()));
    }

    public List<Group> groups(StaffUser user) {
        return GROUPS.stream()
                .map(group -> new Group(group.name, offered(group.entries, user)))
                .filter(group -> !group.entries.isEmpty())
                .toList();
    }

    /** Returns the page's tabs; empty if it stands alone. */
    public List<String> tabs(StaffUser user) {
        return TABS.stream()
                .filter(tabs -> tabs.contains(current()))
                .flatMap(tabs -> offered(tabs, user).stream())
                .toList();
    }

    /** Returns the chapter and the anchor in the manual. */
    public String help() {
        return MANUAL.entrySet().stream()
                .filter(section -> section.getValue().contains(current()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("daily#daily");
    }

    private static List<String> offered(List<String> pages, StaffUser user) {
        return pages.stream()
                .filter(each -> user.isAdmin()
                        || FOR_EVERYBODY.contains(each)
                        || (user.isHandler() && FOR_HANDLERS.contains(each))
                        || (user.isDispatcher() && FOR_DISPATCHERS.contains(each)))
                .toList();
    }
}
