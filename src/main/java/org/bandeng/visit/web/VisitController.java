package org.bandeng.visit.web;

import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.ui.Form;
import org.bandeng.visit.Recipient;
import org.bandeng.visit.Remark;
import org.bandeng.visit.Visit;
import org.bandeng.visit.VisitRepository;
import org.bandeng.visit.VisitService;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists those whom the user looks after. Nobody else sees them, not even an administrator. */
@Controller
@RequestMapping("/inbox/visits")
@RequiredArgsConstructor
class VisitController {

    private static final String LIST = "redirect:/inbox/visits";
    private static final int VISITS_SHOWN = 8;

    private final VisitService service;
    private final VisitRepository visits;
    private final StaffRepository staff;
    private final StaffContacts staffContacts;
    private final Clock clock;

    record Row(Recipient recipient, List<Visit> visits, List<Remark> remarks, boolean deliverable, Instant now) {

        /** The remarks that still need attention. */
        public List<Remark> current() {
            return visits.stream()
                    .flatMap(visit -> of(visit).stream().filter(remark -> remark.isCurrent(visit, now)))
                    .toList();
        }

        /** The remarks of a visit that are only history. */
        public List<Remark> past(Visit visit) {
            return of(visit).stream()
                    .filter(remark -> !remark.isCurrent(visit, now))
                    .toList();
        }

        public boolean isWorrying() {
            return !current().isEmpty() || visits.stream().anyMatch(Visit::isUrgent);
        }

        private List<Remark> of(Visit visit) {
            return remarks.stream()
                    .filter(remark -> remark.visitId() == visit.id())
                    .toList();
        }
    }

    @GetMapping
    String list(Form form, Model model) {
        model.addAttribute(
                        "colleagues", colleagues().flatMapIterable(all -> all).collectMap(StaffMember::id))
                .addAttribute("names", staff.names())
                .addAttribute(
                        "numbers",
                        visits.knownTo(form.user().id())
                                .map(Recipient::stewardId)
                                .distinct()
                                .collectList()
                                .flatMapMany(staffContacts::of)
                                .filter(contact -> !contact.phone().isEmpty())
                                .collectMap(StaffContacts.Contact::id, StaffContacts.Contact::phone))
                .addAttribute("today", LocalDate.now(clock))
                .addAttribute("usualResumption", LocalDate.now(clock).plus(Recipient.USUAL_PAUSE))
                .addAttribute("orphans", visits.withoutCoordinator().count())
                .addAttribute(
                        "rows",
                        visits.knownTo(form.user().id())
                                .concatMap(this::row)
                                .sort(Comparator.comparing(row -> !row.isWorrying())));
        return "visit/list";
    }

    private Mono<Row> row(Recipient recipient) {
        return visits.visitsOf(recipient)
                .take(VISITS_SHOWN)
                .collectList()
                .flatMap(last -> Flux.fromIterable(last)
                        .concatMap(visits::remarksOf)
                        .collectList()
                        .zipWith(
                                service.isDeliverable(recipient),
                                (remarks, deliverable) ->
                                        new Row(recipient, last, remarks, deliverable, clock.instant())));
    }
    /** Shows every visit to one recipient with its steps, latest visit first. */
    @GetMapping("/{id:[0-9]{1,18}}")
    Mono<String> history(@PathVariable long id, Form form, Model model) {
        return visits.knownTo(form.user().id())
                .filter(each -> each.id() == id)
                .next()
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .map(recipient -> {
                    model.addAttribute("recipient", recipient)
                            .addAttribute("names", staff.names())
                            .addAttribute(
                                    "histories", visits.visitsOf(recipient).concatMap(this::historyOf));
                    return "visit/history";
                });
    }

    private Mono<VisitHistory> historyOf(Visit visit) {
        return visits.eventsOf(visit)
                .collectList()
                .zipWith(
                        visits.remarksOf(visit).collectList(),
                        (events, remarks) -> VisitHistory.of(visit, events, remarks));
    }

    /** Adds a recipient, or changes one whose coordinator the user is. */
    @PostMapping
    Mono<String> save(Form form) {
        Recipient.Details details = new Recipient.Details(
                form.text("name", 40),
                form.text("address", 40),
                form.optional("phone", 40),
                form.optional("relative", 40),
                form.optional("note", 200),
                form.text("consent", 200));
        return (form.has("item") ? coordinated(form).then() : Mono.empty())
                .then(colleagues())
                .map(all -> new Recipient(
                        form.number("item"),
                        details,
                        form.staff("steward", all).id(),
                        form.staff(
                                        "coordinator",
                                        all.stream()
                                                .filter(each -> each.role().isAtLeast(StaffMember.Role.DISPATCHER))
                                                .toList())
                                .id(),
                        form.parsed("day", day -> DayOfWeek.of(Integer.parseInt(day))),
                        form.parsed("time", LocalTime::parse)))
                .flatMap(service::save)
                .thenReturn(LIST);
    }

    @PostMapping("/finding")
    Mono<String> report(Form form) {
        return known(form)
                .flatMap(recipient -> service.report(
                        recipient,
                        form.number("visit"),
                        form.parsed("finding", Visit.Finding::valueOf),
                        form.user().id()))
                .thenReturn(LIST);
    }

    @PostMapping("/pause")
    Mono<String> pause(Form form) {
        return known(form)
                .flatMap(recipient -> service.pause(
                        recipient,
                        form.parsed("until", LocalDate::parse),
                        "",
                        form.user().id()))
                .thenReturn(LIST);
    }

    @PostMapping("/resume")
    Mono<String> resume(Form form) {
        return known(form)
                .flatMap(recipient -> service.resume(recipient, form.user().id()))
                .thenReturn(LIST);
    }

    @PostMapping("/remove")
    Mono<String> forget(Form form) {
        return coordinated(form).flatMap(service::forget).thenReturn(LIST);
    }
    /** An administrator takes over from coordinators who have left, and from their stewards if those have left too. */
    @PostMapping("/adopt")
    Mono<String> adopt(Form form) {
        StaffId me = form.user().id();
        if (!form.user().isAdmin()) {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN);
        }
        return visits.withoutCoordinator()
                .concatMap(each -> Mono.just(
                                new Recipient(each.id(), each.details(), each.stewardId(), me, each.day(), each.time()))
                        .filterWhen(service::isDeliverable)
                        .defaultIfEmpty(new Recipient(each.id(), each.details(), me, me, each.day(), each.time()))
                        .flatMap(service::save))
                .then(Mono.just(LIST));
    }

    private Mono<List<StaffMember>> colleagues() {
        return staff.findActive().filter(member -> member.weChat() != null).collectList();
    }

    private Mono<Recipient> known(Form form) {
        return visits.knownTo(form.user().id())
                .filter(each -> each.id() == form.number("item"))
                .next();
    }

    private Mono<Recipient> coordinated(Form form) {
        return known(form)
                .filter(each -> each.coordinatorId().equals(form.user().id()))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }
}
