package org.bandeng.inbox.web;

import java.util.List;
import java.util.function.Predicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.MoveAwayService;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.AccessService;
import org.bandeng.inbox.CorrectionOptions;
import org.bandeng.inbox.NoteRepository;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.inbox.SearchText;
import org.bandeng.notification.HomeVisitTasks;
import org.bandeng.ticket.staff.Mentions;
import org.bandeng.ui.Form;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The list of residents, their contact cards and the notes about them. */
@Controller
@RequiredArgsConstructor
class ResidentController {

    private static final int MAX_RESIDENTS = 100;

    /** Enough for all households with a tag such as 独居. */
    private static final int MAX_HOUSEHOLDS = 500;

    /** A common surname finds a thousand in a town. */
    private static final int FIRST_HOUSEHOLDS = 30;

    private final QueueRepository queue;
    private final NoteRepository notes;
    private final PhoneContacts contacts;
    private final ResidentRepository residents;
    private final MoveAwayService moves;
    private final HouseholdService households;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final HomeVisitTasks homeVisits;
    private final AccessService access;
    private final CorrectionOptions corrections;
    private final ChangeFeed live;

    @GetMapping("/inbox/residents")
    Mono<String> list(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "0") long estate,
            @RequestParam(defaultValue = "false") boolean all,
            Model model) {
        String words = SearchText.normalize(text);
        model.addAttribute("text", text);
        return access.reader(user)
                .flatMap(reader -> households
                        .browse(reader.visibility().scope())
                        .zipWith(places.directory(), ResidentList::new)
                        .doOnNext(list -> addHouseholds(list, words, all, model))
                        .doOnNext(list ->
                                addReach(list, words, reader.visibility().scope(), estate, model))
                        .flatMap(list -> queue.contacts(
                                        reader,
                                        words,
                                        contacts.hash(words),
                                        placesNamed(words, list.directory()),
                                        MAX_RESIDENTS)
                                .switchIfEmpty(queue.livingAt(reader, words, list.directory()))
                                .filterWhen(
                                        found -> access.isCardVisible(reader.visibility(), new ResidentId(found.id())))
                                .map(list::row)
                                .collectList())
                        .doOnNext(rows -> model.addAttribute("contacts", rows))
                        .thenReturn("inbox/residents"));
    }

    private static void addHouseholds(ResidentList list, String words, boolean all, Model model) {
        List<Household> found = list.search(words);
        model.addAttribute("directory", list.directory())
                .addAttribute("tags", list.households().tags())
                .addAttribute("listed", list.households().all().size())
                .addAttribute(
                        "found",
                        found.stream()
                                .limit(all ? MAX_HOUSEHOLDS : FIRST_HOUSEHOLDS)
                                .toList())
                .addAttribute("all", all)
                .addAttribute("foundCount", found.size());
    }

    private static void addReach(ResidentList list, String words, Scope scope, long wanted, Model model) {
        Place estate = list.estateToList(scope, wanted).orElse(null);
        model.addAttribute("estate", estate)
                .addAttribute("reach", words.isEmpty() ? list.reach(scope, estate) : List.of());
    }

    private static List<PlaceId> placesNamed(String words, PlaceDirectory directory) {
        Predicate<String> hasWords = CharacterVariants.finder(words);
        return directory.places().stream()
                .filter(place -> !words.isEmpty()
                        && directory.fullNamesOf(place).stream().anyMatch(hasWords))
                .map(Place::id)
                .toList();
    }

    @PostMapping("/inbox/residents/{id}/contact")
    Mono<String> saveContact(@PathVariable long id, Form form, ServerWebExchange exchange) {
        ResidentId resident = new ResidentId(id);
        String name = form.optional("name", 20);
        String phone = form.optional("phone", PhoneNumber.MAX_FIELD_LENGTH);
        String room = form.optional("room", 10);
        ValidationException.require(
                !form.has("phone") || !PhoneNumber.allIn(phone).isEmpty(), "phone", "phone");
        ValidationException.require(!Mentions.containsMention(room), "invalid", "room");
        // A card that was opened before the resident gave an address also has an empty field.
        boolean emptied = form.has("shown-place") && !form.has("place");
        ValidationException.require(room.isEmpty() || emptied || form.has("place"), "place", "place");
        Place home = form.has("place") ? form.place("place") : null;
        return access.mayCall(form.user(), resident)
                .filter(may -> may)
                .filterWhen(may -> access.canSeeCard(form.user(), resident))
                .switchIfEmpty(Mono.error(() -> new ResponseStatusException(HttpStatus.FORBIDDEN)))
                .then(contacts.contact(resident))
                .doOnNext(old -> AuditLog.setDetail(exchange, changedFields(old, name, phone)))
                .then(contacts.update(resident, name, phone))
                .then(emptied ? moveAway(resident, exchange) : Mono.empty())
                .then(
                        home == null
                                ? Mono.empty()
                                : corrections
                                        .roomIn(form.value("place"))
                                        .defaultIfEmpty(room)
                                        .flatMap(door -> updateHome(resident, home.id(), door, exchange)))
                .then(form.has("flat") ? confirmFlat(resident, form, exchange) : Mono.empty())
                .then(refreshAndRedirect(resident, form));
    }

    private Mono<Void> moveAway(ResidentId resident, ServerWebExchange exchange) {
        return moves.moveAway(resident).doOnSuccess(done -> audit("home", exchange));
    }

    private Mono<Void> updateHome(ResidentId resident, PlaceId home, String room, ServerWebExchange exchange) {
        return residents
                .find(resident)
                .filter(old -> !home.equals(old.home()) || !room.equals(old.homeRoom()))
                .doOnNext(old -> audit("home", exchange))
                .then(residents.updateHome(resident, home, room));
    }

    /** Takes the offer of {@link RegisterOffers}. The register may have changed since the page was shown. */
    private Mono<Void> confirmFlat(ResidentId resident, Form form, ServerWebExchange exchange) {
        return households
                .find(form.number("flat"), form.scope())
                .flatMap(home -> Mono.justOrEmpty(home.linkOf(resident))
                        .filter(link -> link.evidence() != Household.Evidence.OWN_WORD)
                        .delayUntil(link -> households.confirm(resident, home.flat(), link.registeredName())))
                .switchIfEmpty(ValidationException.error("changed"))
                .doOnNext(link -> audit("flat", exchange))
                .then();
    }

    private static void audit(String field, ServerWebExchange exchange) {
        AuditLog.setDetail(exchange, (AuditLog.detailOf(exchange).strip() + " " + field).strip());
    }

    /** The audit log outlasts an erasure, so it gets no values. */
    private static String changedFields(PhoneContacts.ContactDetails old, String name, String phone) {
        return (old.name().equals(name) ? "" : "name ")
                + (old.phone().equals(PhoneNumber.normalize(phone)) ? "" : "phone");
    }

    @PostMapping("/inbox/residents/{id}/notes")
    Mono<String> addNote(@PathVariable long id, Form form) {
        ResidentId resident = new ResidentId(id);
        String note = form.text("note", 300);
        return staff.withAccounts()
                .collectList()
                .flatMap(all -> notes.add(
                        resident,
                        form.user().id(),
                        note,
                        Mentions.mentionedIn(note, all).stream()
                                .map(StaffMember::id)
                                .toList()))
                .then(refreshAndRedirect(resident, form));
    }

    /** Records that staff delivered a message in person or by telephone. */
    @PostMapping("/inbox/residents/{id}/home-visits/{message}")
    Mono<String> markDeliveredByStaff(@PathVariable long id, @PathVariable long message, Form form) {
        ResidentId resident = new ResidentId(id);
        return homeVisits
                .residentOf(message)
                .filter(resident::equals)
                .flatMap(own -> homeVisits.markDelivered(message, form.user().id()))
                .then(refreshAndRedirect(resident, form));
    }

    private Mono<String> refreshAndRedirect(ResidentId resident, Form form) {
        return live.publish(resident).thenReturn(ConversationController.redirectBack(resident.value(), form));
    }
}
