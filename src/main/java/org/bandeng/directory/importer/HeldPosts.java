package org.bandeng.directory.importer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Trade;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;

/** The posts that people have before a table is read. They supply the values for which the table has no column. */
final class HeldPosts {

    private static final String KEEP = "keep";
    private static final String REMOVE = "remove";

    private final Map<String, List<PeopleFile.Row>> stored;
    private Map<String, List<PeopleFile.Row>> earlier = Map.of();

    /** The stored posts that a list without buildings has not mentioned so far, each with its holder's row. */
    private final Map<PeopleFile.Row, DirectoryRow> omitted = new LinkedHashMap<>();

    private final Set<String> listed = new HashSet<>();

    HeldPosts(List<PeopleFile.Row> stored) {
        this.stored = byPerson(stored);
    }

    /** Takes what the earlier tables of the upload say. It outranks what is stored. */
    void startTable(Collection<PeopleFile.Row> read) {
        earlier = byPerson(read);
    }

    List<String> titlesOf(String code) {
        return of(code).stream().map(PeopleFile.Row::role).distinct().toList();
    }

    /** Returns a person's titles that a short one stands for, as 主管 does for 主管（工程部）; else that title. */
    List<String> fullTitles(String code, String title) {
        List<String> all = titlesOf(code);
        List<String> longer =
                all.stream().filter(each -> each.startsWith(title + "（")).toList();
        return longer.isEmpty() || all.contains(title) ? List.of(title) : longer;
    }

    /** Returns a person's posts with this title, or else of its trade, or else all. */
    List<PeopleFile.Row> closestTo(String code, String title) {
        return Stream.of(earlier, stored)
                .map(posts -> posts.getOrDefault(code, List.of()).stream()
                        .filter(post -> post.role().equals(title))
                        .toList())
                .filter(same -> !same.isEmpty())
                .findFirst()
                .orElseGet(() -> preferring(of(code), post -> isSameTrade(post.role(), title)));
    }

    /** Returns the posts whose rank and hours a post takes over; empty for a new person. */
    List<PeopleFile.Row> replacedBy(PeopleFile.Row post) {
        return preferring(
                closestTo(post.code(), post.role()), each -> each.scope().equals(post.scope()));
    }

    /** Records that a row without buildings continues some of a person's posts. */
    void continued(DirectoryRow row, String code, List<PeopleFile.Row> posts) {
        if (!earlier.containsKey(code) && listed.add(code)) {
            of(code).forEach(post -> omitted.put(post, row));
        }
        posts.forEach(omitted::remove);
    }

    /** A telephone list often gives one title of two. The other likely stays if it has a place or hours to lose. */
    List<PeopleFile.Row> askForOmitted() {
        List<PeopleFile.Row> kept = new ArrayList<>();
        omitted.forEach((post, row) -> {
            String likely = post.scope().isEmpty() && post.duty().isEmpty() ? REMOVE : KEEP;
            if (row.ask("", Kind.OMITTED_ROLE, Options.of(likely, KEEP, REMOVE), post.name(), post.role())
                    .equals(KEEP)) {
                kept.add(post);
            }
        });
        return kept;
    }

    static boolean isSameTrade(String title, String other) {
        return title.equals(other) || !Collections.disjoint(Trade.of(title), Trade.of(other));
    }

    private List<PeopleFile.Row> of(String code) {
        return earlier.getOrDefault(code, stored.getOrDefault(code, List.of()));
    }

    private static List<PeopleFile.Row> preferring(List<PeopleFile.Row> posts, Predicate<PeopleFile.Row> wanted) {
        return posts.stream().anyMatch(wanted) ? posts.stream().filter(wanted).toList() : posts;
    }

    private static Map<String, List<PeopleFile.Row>> byPerson(Collection<PeopleFile.Row> posts) {
        return posts.stream().collect(Collectors.groupingBy(PeopleFile.Row::code));
    }
}
