package org.bandeng.inbox.web;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.issue.Issue;
import org.bandeng.ticket.issue.IssueRepository;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lists the issues that several people reported, highest heat score first. */
@Component
@RequiredArgsConstructor
class HotIssues {

    private static final int MAX_ISSUES = 50;

    private static final int EXCERPT_LENGTH = 60;
    private static final double FULL = 100.0;

    private final IssueRepository issues;
    private final PlaceRepository places;
    private final Times times;

    /**
     * An issue formatted for display.
     *
     * @param where the smallest place that contains all reports; empty if none
     * @param words the latest report's text, with personal data masked
     * @param percent the heat score as a percentage of the highest
     */
    record IssueView(Issue issue, String title, String where, String words, String from, String to, long percent) {}

    /** Returns the top issues whose tickets are all visible to the user. */
    Mono<List<IssueView>> of(TicketVisibility visibility) {
        return issues.hottest(visibility, MAX_ISSUES)
                .collectList()
                .zipWith(places.directory(), (found, directory) -> toViews(found, directory, visibility));
    }

    private List<IssueView> toViews(List<Issue> found, PlaceDirectory directory, TicketVisibility visibility) {
        double hottest = found.stream().mapToDouble(Issue::heat).max().orElse(1);
        return found.stream()
                .map(issue -> new IssueView(
                        issue,
                        issue.latest().title(),
                        commonPlaceName(issue, directory),
                        excerpt(visibility.mask(issue.latest())),
                        times.show(issue.from()),
                        times.show(issue.to()),
                        Math.round(issue.heat() / hottest * FULL)))
                .toList();
    }

    private static String excerpt(Ticket ticket) {
        String words = PersonalData.mask(ticket.words().isEmpty() ? ticket.summary() : ticket.words());
        return Excerpt.of(words, EXCERPT_LENGTH);
    }

    /** Names the smallest place that contains all reports: 3号楼 for its units 2 and 3, 幸福里 for its buildings 3 and 5. */
    private static String commonPlaceName(Issue issue, PlaceDirectory directory) {
        List<Place> at = issue.tickets().stream()
                .map(Ticket::place)
                .filter(Objects::nonNull)
                .flatMap(place -> directory.place(place).stream())
                .toList();
        Optional<Place> around = at.stream().findFirst();
        while (around.isPresent()) {
            Place place = around.get();
            if (at.stream().allMatch(each -> directory.isWithin(each, place))) {
                return place.fullName();
            }
            around = Optional.ofNullable(place.parent()).flatMap(directory::place);
        }
        return "";
    }
}
