package org.bandeng.directory.web;

import static org.bandeng.data.ValidationException.require;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.chinese.TypedNumber;
import org.bandeng.community.AreaRole;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.DutyHours;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.WorkAreas;
import org.bandeng.directory.editor.OrganisationEditor;
import org.bandeng.directory.editor.OrganisationEditor.Details;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The list of organisations, with the forms that edit them and link estates and colleagues to them. */
@Controller
@RequiredArgsConstructor
class OrganisationController {

    private static final String PAGE = "/inbox/organisations";

    /** The scripts are checked for an office's name of this length. */
    private static final int MAX_NAME_LENGTH = 30;

    private static final int MAX_HOURS_LENGTH = 100;
    private static final int MAX_PEOPLE = 200;

    /** How many are listed until somebody searches. */
    private static final int FIRST_PEOPLE = 20;

    /** With more estates, only the one that is asked for gets its forms. */
    private static final int MAX_ESTATE_FORMS = 8;

    private static final String NONE = "—";

    private final OrganisationRepository organisations;
    private final OrganisationEditor editor;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final AreaRoleRepository areaRoles;

    /** @param of whose people are listed: an organisation's id, {@code none}, or empty for everybody */
    @GetMapping(PAGE)
    Mono<String> page(
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "") String of,
            @RequestParam(defaultValue = "false") boolean ticked,
            @RequestParam(defaultValue = "0") long estate,
            Model model) {
        model.addAttribute("text", text)
                .addAttribute("of", of)
                .addAttribute("ticked", ticked)
                .addAttribute("estate", estate);
        int shown = text.isBlank() && of.isEmpty() && !ticked ? FIRST_PEOPLE : MAX_PEOPLE;
        return organisations
                .current()
                .flatMap(all -> overview(all).zipWith(find(text.strip()), (overview, found) -> {
                    List<Employee> listed = found.stream()
                            .filter(person -> of.isEmpty() || of.equals(employerKey(person, all)))
                            // Accounts come first, because the inbox asks for their employers.
                            .sorted(Comparator.comparing(
                                    person -> person.member().username().isEmpty()))
                            .toList();
                    model.addAttribute("overview", overview)
                            .addAttribute("allForms", overview.estates().size() <= MAX_ESTATE_FORMS)
                            .addAttribute("organisations", all)
                            .addAttribute("ownPhone", organisations.ownPhone())
                            .addAttribute("kinds", Kind.values())
                            .addAttribute("communities", overview.ofKind(Kind.COMMUNITY))
                            .addAttribute("companies", overview.ofKind(Kind.COMPANY))
                            .addAttribute("count", listed.size())
                            .addAttribute("people", listed.stream().limit(shown).toList());
                    return "organisation/list";
                }));
    }

    private Mono<List<Employee>> find(String text) {
        StaffFilter filter = new StaffFilter(text, 0);
        return areaRoles
                .assignments()
                .zipWith(places.directory(), WorkAreas::new)
                .flatMap(areas -> staff.findActive()
                        .filter(filter.matching(areas))
                        .map(member -> new Employee(member, areas.roles().of(member.id()), areas.directory()))
                        .collectList());
    }

    /** A colleague in the list, which shows only their first role. */
    record Employee(StaffMember member, List<AreaRole> posts, PlaceDirectory directory) {
        public String firstArea() {
            return StaffFilter.areaOf(posts.getFirst(), directory);
        }
    }

    private static String employerKey(Employee person, Organisations all) {
        return all.employerOf(person.member().id())
                .map(employer -> String.valueOf(employer.id().value()))
                .orElse("none");
    }

    private Mono<OrganisationOverview> overview(Organisations all) {
        return Mono.zip(places.directory(), staff.findActive().collectList(), areaRoles.assignments())
                .map(found -> OrganisationOverview.of(all, found.getT1(), found.getT2(), found.getT3()));
    }

    /** Changes the organisation with the given id, or adds one. */
    @PostMapping(PAGE)
    Mono<String> save(Form form, ServerWebExchange exchange) {
        OrganisationId id = optionalId(form, "id");
        Details details = details(form);
        String after = describe(details.name(), details.kind(), details.phone(), details.hours());
        return audit(
                        exchange,
                        all -> all.find(id)
                                .map(old -> describe(old.name(), old.kind(), old.phone(), old.hours()) + " → " + after)
                                .orElse(after))
                .then(id == null ? editor.add(details) : editor.update(id, details))
                .thenReturn(redirect("saved"));
    }

    private static Details details(Form form) {
        String name =
                form.text("name", MAX_NAME_LENGTH).replaceAll("(?U)\\s+", " ").strip();
        String phone = TypedNumber.narrow(form.optional("phone", PhoneNumber.MAX_FIELD_LENGTH));
        String hours = form.optional("hours", MAX_HOURS_LENGTH).replace('\n', ' ');
        require(!name.isEmpty(), "required", "name");
        // A hotline such as 96156 is shorter than any other number.
        require(phone.matches("|[0-9]{5,6}") || !PhoneNumber.allIn(phone).isEmpty(), "office-phone", "phone");
        require(hours.isEmpty() || DutyHours.readWeek(hours).isPresent(), "office-hours", "hours");
        require(hours.isEmpty() || Organisation.weekOf(hours).isPresent(), "too-few-hours", "hours");
        return new Details(name, form.choice("kind", Kind.class), phone.replace('\n', '、'), hours);
    }

    private static String describe(String name, Kind kind, String phone, String hours) {
        return String.join(" ", name, kind.code(), phone, hours).strip();
    }

    @PostMapping(PAGE + "/checked")
    Mono<String> confirm() {
        return editor.confirmAll().thenReturn(redirect("checked"));
    }

    @PostMapping(PAGE + "/delete-organisation")
    Mono<String> delete(Form form, ServerWebExchange exchange) {
        OrganisationId id = new OrganisationId(form.parsed("id", Long::parseLong));
        return audit(exchange, all -> nameOf(id, all)).then(editor.delete(id)).thenReturn(redirect("deleted"));
    }

    @PostMapping(PAGE + "/employer")
    Mono<String> setEmployer(Form form, ServerWebExchange exchange) {
        List<StaffId> chosen = form.numbers("people").stream().map(StaffId::new).toList();
        require(!chosen.isEmpty(), "nobody-ticked", "");
        // Without an employer a colleague sees more, so that is never the default.
        OrganisationId employer = form.value("employer").equals("none")
                ? null
                : new OrganisationId(form.parsed("employer", Long::parseLong));
        return staff.names()
                .doOnNext(names -> require(names.keySet().containsAll(chosen), "changed", ""))
                .map(names -> chosen.stream().map(names::get).collect(Collectors.joining("、")))
                .flatMap(names -> audit(exchange, all -> nameOf(employer, all) + ": " + names))
                .then(editor.setEmployer(chosen, employer))
                .thenReturn(redirect("employer"));
    }

    @PostMapping(PAGE + "/community")
    Mono<String> setCommunity(Form form, ServerWebExchange exchange) {
        PlaceId estate = new PlaceId(form.parsed("estate", Long::parseLong));
        OrganisationId community = optionalId(form, "community");
        return places.directory()
                .flatMap(directory -> audit(exchange, all -> directory.nameOf(estate) + " → " + nameOf(community, all)))
                .then(editor.setCommunity(estate, community))
                .thenReturn(redirect("saved"));
    }

    @PostMapping(PAGE + "/company")
    Mono<String> setCompany(Form form, ServerWebExchange exchange) {
        PlaceId estate = new PlaceId(form.parsed("estate", Long::parseLong));
        OrganisationId company = optionalId(form, "company");
        return places.directory()
                .flatMap(directory -> Mono.justOrEmpty(directory.place(estate)))
                .flatMap(before -> audit(exchange, all -> officeOf(before) + " → " + nameOf(company, all)))
                .then(editor.setCompany(estate, company))
                .then(organisations.current())
                .flatMap(this::overview)
                .flatMapIterable(OrganisationOverview::estates)
                .any(row -> row.compound().id().equals(estate) && row.unstaffed())
                .map(unstaffed -> redirect(unstaffed ? "unstaffed" : "company"));
    }

    private static String officeOf(Place compound) {
        return compound.name() + ": " + (compound.office().isEmpty() ? NONE : compound.office());
    }

    private Mono<Void> audit(ServerWebExchange exchange, Function<Organisations, String> detail) {
        return organisations
                .current()
                .doOnNext(all -> AuditLog.setDetail(exchange, detail.apply(all)))
                .then();
    }

    private static String nameOf(@Nullable OrganisationId id, Organisations all) {
        return all.find(id).map(Organisation::name).orElse(NONE);
    }

    private static @Nullable OrganisationId optionalId(Form form, String field) {
        return form.has(field) ? new OrganisationId(form.parsed(field, Long::parseLong)) : null;
    }

    private static String redirect(String said) {
        return "redirect:%s?said=%s".formatted(PAGE, said);
    }
}
