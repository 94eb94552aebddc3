package org.bandeng.inbox.web;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.data.Coded;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.inbox.SearchText;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketCursor;
import org.bandeng.ticket.search.TicketFilter;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The data of the list's filter form. Null or empty matches everything.
 *
 * @param view {@code mine}, or a {@link TicketFilter.View}
 * @param place all or part of a place's full name
 * @param person the assignee's id
 * @param mark the rating, 1 to 5
 * @param from the earliest opening date
 * @param until the latest opening date, inclusive
 * @param order {@code due} sorts by deadline
 * @param after the paging cursor
 * @param rows how many queue rows to show
 */
public record ListFilter(
        @Nullable String view,
        @Nullable String status,
        @Nullable String category,
        @Nullable String place,
        @Nullable String level,
        @Nullable Long person,
        @Nullable Integer mark,
        @Nullable String from,
        @Nullable String until,
        @Nullable String tag,
        @Nullable String order,
        @Nullable String text,
        @Nullable String after,
        @Nullable Integer rows) {

    static final String MINE = "mine";
    private static final String DUE = "due";

    /** Builds the user's ticket filter, limited by {@code visibility}. */
    public TicketFilter asTicketFilter(TicketVisibility visibility, PlaceDirectory directory, ZoneId zone) {
        boolean mine = MINE.equals(view);
        TicketFilter.View part = mine
                ? TicketFilter.View.OPEN
                : Coded.find(TicketFilter.View.class, view).orElse(TicketFilter.View.ALL);
        StaffId chosen = person == null ? null : new StaffId(person);
        Instant last = day(until, zone, 1);
        return TicketFilter.in(part, visibility)
                .withStatus(Coded.find(TicketStatus.class, status).orElse(null))
                .withCategory(text(category))
                .withAssignee(mine ? visibility.staff() : chosen)
                .withLevel(Coded.find(Level.class, level).orElse(null))
                .withPlaces(places(directory))
                .withMark(mark)
                .withFrom(day(from, zone, 0))
                .withUntil(last)
                .withTag(text(tag))
                .withText(searchText())
                .withInRegister(true)
                .withByDeadline(DUE.equals(order));
    }

    String searchText() {
        return SearchText.normalize(text(text));
    }

    public boolean isHot() {
        return "hot".equals(view);
    }

    /** Returns the queue view, or empty if the filter asks for a ticket list. */
    Optional<QueueRepository.View> queueView() {
        return Stream.of(QueueRepository.View.values())
                .filter(each -> each.code().equalsIgnoreCase(shownView())
                        && !isNarrowed()
                        && searchText().isEmpty())
                .findFirst();
    }

    /** Returns the view whose tab is selected. The default is "all" for a search or filter, otherwise "open". */
    public String shownView() {
        return !text(view).isEmpty()
                ? text(view)
                : isNarrowed() || !searchText().isEmpty() ? "all" : "open";
    }

    /** Returns the matching places and all places within them, or null if no place was entered. */
    private @Nullable Scope places(PlaceDirectory directory) {
        String wanted = text(place);
        if (wanted.isEmpty()) {
            return null;
        }
        Set<Place> outer = directory.places().stream()
                .filter(each -> directory.fullNamesOf(each).contains(wanted)
                        || directory.gridsOf(each).stream()
                                .anyMatch(grid -> grid.fullName().endsWith(wanted)))
                .collect(Collectors.toSet());
        // 3号楼 does not find 13号楼.
        List<Pattern> words = Stream.of(wanted.split("(?U)\\s+"))
                .map(word -> Pattern.compile("(?i)(?!(?<=[0-9])[0-9])" + Pattern.quote(word)))
                .toList();
        Set<Place> meant = outer.isEmpty()
                ? directory.places().stream()
                        .filter(each -> words.stream()
                                .allMatch(word -> word.matcher(each.fullName()).find()))
                        .collect(Collectors.toSet())
                : outer;
        return Scope.of(directory.idsOf(
                each -> directory.selfAndAncestors(each).stream().anyMatch(meant::contains)));
    }

    private static @Nullable Instant day(@Nullable String day, ZoneId zone, int later) {
        try {
            return text(day).isEmpty()
                    ? null
                    : LocalDate.parse(text(day))
                            .plusDays(later)
                            .atStartOfDay(zone)
                            .toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static String text(@Nullable String typed) {
        return typed == null ? "" : typed.replace("\0", "").strip();
    }

    public @Nullable TicketCursor cursor() {
        return after == null ? null : TicketCursor.parse(after).orElse(null);
    }

    /** Returns whether any criterion other than the view and the search text is set. */
    public boolean isNarrowed() {
        return Stream.of(status, category, place, level, from, until, tag, order)
                        .anyMatch(each -> !text(each).isEmpty())
                || person != null
                || mark != null;
    }

    /** Returns this filter as a URL query string, with the cursor of the next page if given. */
    public String query(@Nullable TicketCursor next) {
        Map<String, String> parts = new TreeMap<>();
        put(parts, "view", shownView());
        put(parts, "status", status);
        put(parts, "category", category);
        put(parts, "place", place);
        put(parts, "level", level);
        put(parts, "person", person == null ? null : person.toString());
        put(parts, "mark", mark == null ? null : mark.toString());
        put(parts, "from", from);
        put(parts, "until", until);
        put(parts, "tag", tag);
        put(parts, "order", order);
        put(parts, "text", text);
        put(parts, "rows", rows == null ? null : rows.toString());
        put(parts, "after", next == null ? null : next.toString());
        UriComponentsBuilder query = UriComponentsBuilder.newInstance();
        parts.forEach((name, value) -> query.queryParam(name, "{" + name + "}"));
        return query.encode().buildAndExpand(parts).toUriString();
    }

    private static void put(Map<String, String> parts, String name, @Nullable String value) {
        if (value != null && !value.isBlank()) {
            parts.put(name, value);
        }
    }
}
