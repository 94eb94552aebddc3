package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.Place;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.search.TicketFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.StringUtils;

class ListFilterTest {

    private static final StaffId ME = new StaffId(5);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            幸福里3号楼 | 3号楼 1单元 2单元
            幸福里 2单元 | 2单元
            一网格 | 3号楼 1单元 2单元
            微网格 | 2单元
            火星 | ''
            """)
    void aPlaceIncludesEverythingInsideIt(String typed, String names) {
        Scope scope = search(Role.HANDLER, Map.of("place", typed)).places();
        assertThat(SampleTown.DIRECTORY.places())
                .filteredOn(place -> scope.contains(place.id()))
                .map(Place::name)
                .containsExactlyInAnyOrder(StringUtils.tokenizeToStringArray(names, " "));
    }

    @Test
    void theLastDayCountsUntilLocalMidnight() {
        TicketFilter filter = search(Role.HANDLER, Map.of("from", "2026-11-23", "until", "2026-11-23"));
        assertThat(filter.from()).isEqualTo("2026-11-22T16:00:00Z");
        assertThat(filter.until()).isEqualTo("2026-11-23T16:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            until | 2026-02-30
            until | +999999999-12-31
            from | 昨天
            status | lost
            view | lost
            """)
    void anUnreadableValueMatchesEverything(String field, String value) {
        assertThat(search(Role.HANDLER, Map.of(field, value))).isEqualTo(search(Role.HANDLER, Map.of()));
    }

    @Test
    void mineMeansMyOpenTickets() {
        assertThat(search(Role.HANDLER, Map.of("view", "mine")))
                .extracting(TicketFilter::view, TicketFilter::assignee)
                .containsExactly(TicketFilter.View.OPEN, ME);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VIEWER | false
            HANDLER | true
            """)
    void viewersCannotSearchForPersonalData(Role role, boolean allowed) {
        TicketFilter filter = search(role, Map.of());
        assertThat(filter.visibility().seesResidents()).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text | ' ' | open | OPEN
            view | mine | mine | MINE
            view | overdue | overdue |
            text | 漏水 | all |
            status | closed | all |
            """)
    void searchingOrFilteringLeavesTheQueue(String field, String value, String tab, QueueRepository.View queue) {
        ListFilter filter = form(Map.of(field, value));
        assertThat(filter.shownView()).isEqualTo(tab);
        assertThat(filter.queueView().orElse(null)).isEqualTo(queue);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a&view=mine | a%26view%3Dmine
            +86 #1 | %2B86%20%231
            {view} | %7Bview%7D
            """)
    void linksEscapeTheSearchText(String typed, String escaped) {
        assertThat(form(Map.of("text", typed)).query(null)).isEqualTo("?text=" + escaped + "&view=all");
    }

    private static TicketFilter search(Role role, Map<String, String> fields) {
        return form(fields)
                .asTicketFilter(
                        new TicketVisibility(ME, role, Scope.EVERYWHERE), SampleTown.DIRECTORY, SampleTown.ZONE);
    }

    private static ListFilter form(Map<String, String> fields) {
        return new ListFilter(
                fields.get("view"),
                fields.get("status"),
                null,
                fields.get("place"),
                null,
                null,
                null,
                fields.get("from"),
                fields.get("until"),
                null,
                null,
                fields.get("text"),
                null,
                null);
    }
}
