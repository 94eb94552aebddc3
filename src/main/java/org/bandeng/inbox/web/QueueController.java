package org.bandeng.inbox.web;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.Alert;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.QueueEntry;
import org.bandeng.inbox.QueuePreviews;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.inbox.SavedViewRepository;
import org.bandeng.inbox.picker.ColleagueService;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.search.TicketQueries;
import org.bandeng.ui.Times;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.ResponseBody;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The left column of the workbench: the queue, its filters and the search. */
@Controller
@RequiredArgsConstructor
public class QueueController {

    public static final int ROWS = 30;

    private static final int MAX_ROWS = 1_000;
    private static final int MAX_RESIDENT_RESULTS = 10;

    private final QueueRepository queue;
    private final QueuePreviews previews;
    private final TicketQueries lists;
    private final RegisterLookup register;
    private final HotIssues hotIssues;
    private final CredentialNotices credentials;
    private final AccessService access;
    private final PlaceRepository places;
    private final CorrectionOptions corrections;
    private final PhoneContacts contacts;
    private final ColleagueService colleagues;
    private final SavedViewRepository views;
    private final Times times;

    @GetMapping("/inbox")
    Mono<String> page(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute("filter") ListFilter filter, Model model) {
        return credentials
                .populateModel(user, model)
                .then(column(user, filter, model))
                .thenReturn("inbox/workbench");
    }

    /** Renders only the column, for a page that was opened at a ticket or a conversation. */
    @GetMapping("/inbox/queue")
    Mono<String> column(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute("filter") ListFilter filter, Model model) {
        model.addAttribute("categories", corrections.categories())
                .addAttribute("filterPerson", colleagues.find(user, filter.person()))
                .addAttribute("statuses", TicketStatus.values())
                .addAttribute("levels", Level.values());
        return rows(user, filter, model).thenReturn("inbox/queue :: column");
    }

    /** Renders the part of the column that live updates and searches replace. */
    @GetMapping("/inbox/rows")
    Mono<String> rows(
            @AuthenticationPrincipal StaffUser user, @ModelAttribute("filter") ListFilter filter, Model model) {
        return access.reader(user).map(reader -> {
            Mono<Page> page = page(reader, filter)
                    .flatMap(found ->
                            previews.asSeenBy(reader.visibility(), found.rows).map(rows -> new Page(rows, found.more)))
                    .cache();
            model.addAttribute("counts", queue.counts(reader))
                    .addAttribute("savedViews", views.of(user.id()))
                    .addAttribute("issues", filter.isHot() ? hotIssues.of(reader.visibility()) : List.of())
                    .addAttribute("registered", register.ownersOf(filter.searchText(), reader.visibility()))
                    .addAttribute("page", page)
                    .addAttribute("latest", page.flatMap(shown -> previews.latestMessages(reader, shown.rows)));
            return "inbox/queue :: rows";
        });
    }

    /**
     * A page of queue rows.
     *
     * @param more the query string that loads more rows; empty if there are no more
     */
    record Page(List<QueueEntry> rows, String more) {}

    private Mono<Page> page(QueueRepository.Reader reader, ListFilter filter) {
        if (filter.isHot()) {
            return Mono.just(new Page(List.of(), ""));
        }
        int size = Math.max(ROWS, Math.min(Objects.requireNonNullElse(filter.rows(), 0), MAX_ROWS));
        return Mono.justOrEmpty(filter.queueView())
                .flatMap(view -> queue.queue(reader, view, size + 1)
                        .collectList()
                        .map(rows -> rows.size() <= size
                                ? new Page(rows, "")
                                : new Page(
                                        rows.subList(0, size),
                                        "?view=" + view.code()
                                                + (size < MAX_ROWS ? "&rows=" + 2 * size : "&order=due"))))
                .switchIfEmpty(Mono.defer(() -> search(reader, filter)));
    }

    private Mono<Page> search(QueueRepository.Reader reader, ListFilter filter) {
        String text = filter.searchText();
        Function<String, Mono<TicketQueries.Page>> find = words -> places.directory()
                .flatMap(directory -> lists.page(
                        filter.asTicketFilter(reader.visibility(), directory, times.zone())
                                .withText(words),
                        filter.cursor(),
                        ROWS));
        Flux<QueueEntry> residents = text.length() < 2 || filter.isNarrowed() || filter.cursor() != null
                ? Flux.empty()
                : previews.search(reader, text, contacts.hash(text), MAX_RESIDENT_RESULTS)
                        .filterWhen(
                                found -> access.isCardVisible(reader.visibility(), new ResidentId(found.residentId())));
        // 三栋二单元 finds the tickets of 3号楼2单元.
        return find.apply(text)
                .flatMap(found -> found.tickets().isEmpty() && text.matches("\\S*(?:[楼栋幢]|单元)|\\d+-\\d")
                        ? corrections
                                .resolvePlace(text)
                                .map(Place::fullName)
                                .flatMap(find)
                                .defaultIfEmpty(found)
                        : Mono.just(found))
                // Both searches run at once. Neither holds a connection while it waits for another.
                .zipWith(residents.collectList(), (found, people) -> merged(reader, filter, found, people))
                .flatMap(Function.identity());
    }

    /** Returns the rows of the tickets, and then those of the residents who have none of them. */
    private Mono<Page> merged(
            QueueRepository.Reader reader, ListFilter filter, TicketQueries.Page found, List<QueueEntry> residents) {
        return queue.entriesOf(reader, found.tickets())
                .concatWith(Flux.fromIterable(residents)
                        .filter(row -> found.tickets().stream()
                                .noneMatch(ticket -> ticket.resident().value() == row.residentId())))
                .collectList()
                .map(rows -> new Page(rows, found.next() == null ? "" : filter.query(found.next())));
    }

    /** Returns the alerts for which open inbox pages play a sound. */
    @GetMapping("/inbox/alerts")
    @ResponseBody
    Flux<Alert> alerts(@AuthenticationPrincipal StaffUser user) {
        return access.reader(user).flatMapMany(queue::alerts);
    }

    @GetMapping("/inbox/settings")
    String settings() {
        return "inbox/settings";
    }
}
