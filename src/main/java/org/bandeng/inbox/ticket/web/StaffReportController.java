package org.bandeng.inbox.ticket.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.Uploads;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.inbox.TicketActions;
import org.bandeng.media.MediaService;
import org.bandeng.media.MediaSource;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.chat.FormDangers;
import org.bandeng.ticket.chat.TypedPlace;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.staff.Mentions;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.bind.annotation.ResponseBody;
import reactor.core.publisher.Mono;

/** Lets staff open tickets for callers or for problems they noticed themselves. */
@Controller
@RequiredArgsConstructor
class StaffReportController {

    private static final int MAX_NAME_LENGTH = 20;
    private static final int MAX_TEXT_LENGTH = 500;

    private final TicketService ticketService;
    private final TicketRelations relations;
    private final TicketRepository tickets;
    private final AccessService access;
    private final TicketActions ticketActions;
    private final TransactionalOperator transaction;
    private final PhoneContacts phoneContacts;
    private final RegisterLookup register;
    private final FormDangers dangers;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final CorrectionOptions corrections;
    private final PlaceRepository places;
    private final OrganisationRepository organisations;
    private final PublishedDialogs dialogs;
    private final MediaService media;
    private final Attachments attachments;
    private final Clock clock;

    @GetMapping("/inbox/report")
    String page(Form form, Model model) {
        model.addAttribute("report", form).addAttribute("categories", corrections.categories());
        return "ticket/report";
    }

    /** The category and the place that the words of a report suggest; each may be empty. */
    record Suggestion(String category, String place) {}

    /** The page sends the words in a header, as for {@link #danger}. */
    @GetMapping("/inbox/report-suggestion")
    @ResponseBody
    Mono<Suggestion> suggest(
            @RequestParam(defaultValue = "") String words,
            @RequestHeader(name = "Report-Words", defaultValue = "") String encoded) {
        return decoded(encoded)
                .filter(typed -> !typed.isEmpty())
                .defaultIfEmpty(words)
                .zipWith(
                        places.directory(),
                        (typed, directory) -> new Suggestion(
                                corrections.categoryOf(typed),
                                TypedPlace.suggestion(typed, dialogs.release(), directory)));
    }

    /** Answers with no body if the words tell of no danger. They come in a header, because an address is too short and stands in a proxy's log. */
    @GetMapping("/inbox/report-danger")
    @ResponseBody
    Mono<FormDangers.Danger> danger(@RequestHeader(name = "Report-Words", defaultValue = "") String encoded) {
        return decoded(encoded).flatMap(dangers::find);
    }

    private static Mono<String> decoded(String header) {
        return Mono.fromCallable(() -> URLDecoder.decode(header, StandardCharsets.UTF_8))
                .onErrorComplete(IllegalArgumentException.class)
                .map(WebComments::normalize);
    }

    /** A flat in which a caller may live. The name is empty if several people there share the number. */
    record Caller(String name, String place) {}

    /** It is a POST, so that names and numbers stay out of a proxy's log. */
    @PostMapping("/inbox/report-caller")
    @ResponseBody
    Mono<List<Caller>> callers(Form form) {
        return register.callers(form.value("name"), form.value("phone"), form.scope())
                .map(all -> all.stream()
                        .map(each -> new Caller(each.name(), each.address()))
                        .toList());
    }

    /** Opens a ticket. If validation fails, shows the form again with the entered values. */
    @PostMapping("/inbox/report")
    Mono<String> open(@RequestPart(required = false) @Nullable FilePart picture, Form form, Model model) {
        return checkUrgency(form, model)
                .flatMap(urgent -> form.has("join")
                        ? join(form, urgent, reporter(form), Uploads.chosen(picture))
                        : places.directory()
                                .map(directory -> placeOf(form, urgent, directory, model))
                                .delayUntil(where ->
                                        urgent ? Mono.empty() : checkReaders(form, form.value("category"), where))
                                .flatMap(where ->
                                        open(form, where, urgent, reporter(form), null, Uploads.chosen(picture))))
                .onErrorResume(
                        ValidationException.class,
                        rejected -> Mono.just(page(form, model.addAttribute("problem", rejected.code()))));
    }

    /** An empty box overrules only the danger of which the form has warned. The model gets what a rejected form must show. */
    private Mono<Boolean> checkUrgency(Form form, Model model) {
        return dangers.alarmIn(WebComments.normalize(form.value("words")))
                .doOnNext(danger -> model.addAttribute("danger", danger))
                .map(danger -> form.has("urgent") || !danger.kind().equals(form.value("warned")))
                .defaultIfEmpty(form.has("urgent"))
                .doOnNext(urgent -> model.addAttribute("urgent", urgent));
    }

    /** Asks once before a category gives private words to the property company, together with the caller's name and number. */
    private Mono<Void> checkReaders(Form form, String category, String where) {
        DialogRelease release = dialogs.release();
        return Mono.justOrEmpty(release.scripts().named(category))
                .filter(_ -> !form.has("company-may-read") && form.scope().firm() == null)
                .filter(chosen -> !release.forCommunityIfPrivate(chosen, form.optional("words", MAX_TEXT_LENGTH))
                        .equals(chosen))
                .flatMap(_ -> places.directory())
                .flatMap(directory -> Mono.justOrEmpty(
                                TypedPlace.read(where, release, directory, named(form, directory, null))
                                        .id())
                        .flatMap(id -> Mono.justOrEmpty(directory.place(id))))
                .filterWhen(place ->
                        organisations.current().map(all -> all.companyAt(place).isPresent()))
                .flatMap(_ -> ValidationException.error("private-words"));
    }

    /** Returns the typed place. If it fits several compounds, asks for one, unless somebody must go at once. */
    private String placeOf(Form form, boolean urgent, PlaceDirectory directory, Model model) {
        String typed = form.optional("place", MAX_TEXT_LENGTH);
        PlaceReading reading = dialogs.release().placeIn(typed, directory, named(form, directory, null));
        List<Place> fitting = reading.places().isEmpty() ? reading.estates() : reading.places();
        List<String> compounds = compoundsOf(fitting.stream(), directory);
        if (typed.isEmpty() || compounds.size() < 2) {
            return typed;
        }
        if (form.has("compound") || form.has("unsure") || urgent) {
            return compounds.contains(form.value("compound"))
                    ? form.value("compound")
                            + (reading.namesEstate() ? reading.written().inside() : typed)
                    : typed;
        }
        List<String> own =
                compoundsOf(fitting.stream().filter(place -> form.scope().contains(place.id())), directory);
        model.addAttribute("compounds", own);
        throw new ValidationException(own.isEmpty() ? "elsewhere" : "which-compound", "");
    }

    private @Nullable Place named(Form form, PlaceDirectory directory, @Nullable Place home) {
        return TypedPlace.estateIn(form.optional("words", MAX_TEXT_LENGTH), dialogs.release(), directory, home);
    }

    private static List<String> compoundsOf(Stream<Place> some, PlaceDirectory directory) {
        return some.map(place -> directory.compoundOf(place).name()).distinct().toList();
    }

    /** Opens a ticket on behalf of a resident who reported the problem to staff. */
    @PostMapping("/inbox/residents/{id}/tickets")
    Mono<String> openFor(@PathVariable long id, Form form, Model model) {
        return checkUrgency(form, model)
                .flatMap(urgent -> form.has("join")
                        ? join(form, urgent, Mono.just(new ResidentId(id)), null)
                        : residents
                                .find(new ResidentId(id))
                                .map(resident -> Optional.ofNullable(resident.home()))
                                .defaultIfEmpty(Optional.empty())
                                .flatMap(home -> open(
                                        form,
                                        form.optional("place", MAX_TEXT_LENGTH),
                                        urgent,
                                        Mono.just(new ResidentId(id)),
                                        // Nobody would ask an alarm's writer whether their home's estate is right.
                                        urgent ? null : home.orElse(null),
                                        null)));
    }

    private Mono<String> open(
            Form form,
            String typedPlace,
            boolean urgent,
            Mono<ResidentId> reporter,
            @Nullable PlaceId home,
            @Nullable FilePart picture) {
        return store(
                        report(form, form.value("category"), typedPlace, urgent, reporter, home),
                        ticket -> ticketService.open(
                                ticket, Actor.staff(form.user().id())),
                        picture)
                .map(TicketController::redirectTo);
    }

    /**
     * Adds the report to an open ticket, whose category and place stand in for empty fields. Words that tell of a danger get a ticket
     * of their own, whichever button was pressed.
     */
    private Mono<String> join(Form form, boolean urgent, Mono<ResidentId> reporter, @Nullable FilePart picture) {
        Actor clerk = Actor.staff(form.user().id());
        return joinTarget(form)
                .flatMap(target -> {
                    String category =
                            form.has("category") ? form.value("category") : urgent ? "emergency" : target.category();
                    String place = form.has("place") ? form.optional("place", MAX_TEXT_LENGTH) : target.placeText();
                    Mono<NewTicket> report = report(form, category, place, urgent, reporter, target.place());
                    if (urgent) {
                        return store(report, alarm -> ticketService.open(alarm, clerk), picture);
                    }
                    return checkReaders(form, target.category(), target.placeText())
                            .onErrorMap(ValidationException.class, _ -> new ValidationException("join-private", ""))
                            .then(store(
                                    report,
                                    duplicate -> relations.openAsDuplicate(
                                            duplicate,
                                            target.number(),
                                            form.user().id()),
                                    picture))
                            .then(ticketActions.refreshPagesAfter(Mono.just(target)));
                })
                .map(TicketController::redirectTo);
    }

    private Mono<Ticket> joinTarget(Form form) {
        return Mono.justOrEmpty(TicketNumber.parse(form.value("join")))
                .filter(_ -> form.user().isDispatcher())
                .filterWhen(number -> access.canSeeTicket(form.user(), number.toString()))
                .flatMap(tickets::byNumber)
                .switchIfEmpty(ValidationException.error("number"));
    }

    private Mono<NewTicket> report(
            Form form,
            String category,
            String typedPlace,
            boolean urgent,
            Mono<ResidentId> reporter,
            @Nullable PlaceId home) {
        String words = Mentions.requireNone(form.optional("words", MAX_TEXT_LENGTH));
        String where = Mentions.requireNone(typedPlace);
        ValidationException.require(!category.isEmpty() && !words.isEmpty() && !where.isEmpty(), "incomplete", "");
        String title = corrections.titleOf(category);
        return places.directory().flatMap(directory -> {
            Place near = named(
                    form,
                    directory,
                    Optional.ofNullable(home).flatMap(directory::place).orElse(null));
            TypedPlace place = TypedPlace.read(where, dialogs.release(), directory, near);
            ValidationException.require(form.scope().contains(place.id()), "elsewhere", "");
            boolean today = dialogs.release().cannotWait(words, directory, LocalDate.now(clock));
            return reporter.map(
                    id -> new NewTicket(id, category, title, words, words, place.id(), place.text(), urgent, today));
        });
    }

    private Mono<Ticket> store(
            Mono<NewTicket> report, Function<NewTicket, Mono<Ticket>> opening, @Nullable FilePart picture) {
        return report.flatMap(opening)
                .delayUntil(ticket -> attach(picture, ticket))
                .as(transaction::transactional)
                .as(ticketActions::refreshPagesAfter);
    }

    private Mono<Void> attach(@Nullable FilePart picture, Ticket ticket) {
        return Uploads.readPicture(picture, MediaSource.MAX_BYTES)
                .flatMap(bytes -> media.storePicture(ticket.resident(), bytes))
                .flatMap(id -> attachments.addReportPicture(
                        ticket.resident(), ticket.id().value(), id));
    }

    /** Returns the caller, or the staff member if no caller was entered. */
    private Mono<ResidentId> reporter(Form form) {
        String phone = form.optional("phone", PhoneNumber.MAX_FIELD_LENGTH);
        ValidationException.require(phone.isEmpty() || !PhoneNumber.allIn(phone).isEmpty(), "phone", "");
        return form.has("name") || form.has("phone")
                ? phoneContacts.findOrAddCaller(
                        form.optional("name", MAX_NAME_LENGTH),
                        phone,
                        form.scope().isUnrestricted())
                : staff.find(form.user().id())
                        .mapNotNull(StaffMember::weChat)
                        .switchIfEmpty(Mono.defer(
                                () -> phoneContacts.addInsider(form.user().displayName())));
    }
}
