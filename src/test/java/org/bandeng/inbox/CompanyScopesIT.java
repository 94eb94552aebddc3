package org.bandeng.inbox;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.TownStories;
import org.bandeng.api.ApiClient;
import org.bandeng.api.webhook.WebhookRepository;
import org.bandeng.api.webhook.WebhookSender;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.parser.Parser;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpMethod;

/**
 * The walk of {@link ScopesIT} with the account of a company's dispatcher. He has no area of his own, so only his employer keeps from
 * him what the residents of his estate tell the community. With one estate his company manages every place, and no area helps.
 */
@Tag(Tags.SLOW)
class CompanyScopesIT extends TownStories {
    private static final String REPAIR = "楼道灯一闪一闪";

    private final Clerk manager = new Clerk(program);
    private ApiClient companySystem;
    private TestResident customer;
    private TicketNumber repair;

    private void theCompanyHasARepair(boolean severalEstates) throws Exception {
        // A short number could also be the id of a message.
        program.rows("select setval('ticket_serial', 7310000)");
        if (severalEstates) {
            String rows = SeveralEstates.HEADER + SeveralEstates.estate("金水湾", "", SeveralEstates.numbered(6, "号楼"));
            program.bean(DirectoryImportService.class)
                    .importFiles(List.of(new NamedFile("estates.csv", rows)))
                    .block();
        }
        StaffMember han = program.bean(StaffRepository.class)
                .add("han", "韩经理", Role.DISPATCHER, "{noop}" + Staff.PASSWORD)
                .block();
        companySystem = ApiClient.as(program, Role.DISPATCHER);
        OrganisationRepository organisations = program.bean(OrganisationRepository.class);
        OrganisationId company =
                organisations.findOrAdd("幸福里物业服务中心", Kind.COMPANY).block();
        organisations
                .saveEmployers(Map.of(han.id(), company, companySystem.account().id(), company))
                .block();
        manager.logIn("han", Staff.PASSWORD);
        customer = livingAt("幸福里3号楼2单元501");
        repair = customer.reports("3号楼2单元" + REPAIR);
    }

    private CompanySecrets residentsConfide() throws Exception {
        CompanySecrets secrets = new CompanySecrets(program, clerk, customer);
        secrets.takeUpInPublic();
        return secrets;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noPageShowsWhatWasToldToTheCommunity(boolean severalEstates) throws Exception {
        theCompanyHasARepair(severalEstates);
        CompanySecrets secrets = residentsConfide();
        Map<String, List<String>> leaks = new TreeMap<>();

        for (String address : pages(secrets)) {
            HttpResponse<String> answer = manager.get(address);
            assertThat(answer.statusCode()).as(address).isLessThan(500);
            noteLeaks(address, textOf(manager, address, answer), secrets, leaks);
        }

        assertThat(leaks).isEmpty();
        for (Routes each : secrets.cases) {
            assertThat(manager.get("/inbox/tickets/" + each.ticket()).statusCode())
                    .isEqualTo(404);
            assertThat(manager.get("/inbox/media/" + each.medium()).statusCode())
                    .isEqualTo(404);
        }
        for (String address : List.of(
                "/inbox",
                "/inbox/tickets/" + repair,
                "/inbox/residents/" + idOf(customer),
                "/inbox/tickets.csv?view=all",
                "/inbox/tickets.xlsx?view=all")) {
            assertThat(textOf(manager, address, manager.get(address)))
                    .as(address)
                    .contains(REPAIR);
        }
    }

    /** Without this, a secret that was never stored would pass for one that is kept. */
    @Test
    void theSameWalkShowsEverythingToTheCommunity() throws Exception {
        theCompanyHasARepair(false);
        CompanySecrets secrets = residentsConfide();
        Map<String, List<String>> shown = new TreeMap<>();

        for (String address : pages(secrets)) {
            if (address.matches("/inbox/(tickets|topics|activities|residents|figures)/[^/]+")) {
                noteLeaks(address, textOf(clerk, address, clerk.get(address)), secrets, shown);
            }
        }

        assertThat(shown.values().stream().flatMap(List::stream)).containsAll(secrets.all());
        assertThat(shown).containsKeys("/inbox/topics/" + secrets.shelf(), "/inbox/activities/" + secrets.shelf());
        assertThat(shown.get("/inbox/figures/ratings")).contains("还在收黑钱");
        assertThat(clerk.get("/inbox/media/" + secrets.cases.get(0).medium()).statusCode())
                .isEqualTo(200);
    }

    private Set<String> pages(CompanySecrets secrets) {
        Set<String> pages = new TreeSet<>();
        secrets.cases.forEach(each -> pages.addAll(each.under("/inbox", HttpMethod.GET, program)));
        // The page of his own repair shows its reporter's conversation and other tickets.
        Routes first = secrets.cases.get(0);
        pages.addAll(new Routes(repair, first.resident(), first.medium(), first.message(), 1)
                .under("/inbox", HttpMethod.GET, program));
        for (String list : List.of("", "/rows", "/tickets.csv", "/tickets.xlsx")) {
            Stream.of("all", "open", "mine", "unassigned", "passed-on", "due", "hot")
                    .forEach(view -> pages.add("/inbox" + list + "?view=" + view));
            pages.add("/inbox" + list + "?category=property-mgmt");
        }
        for (String secret : secrets.all()) {
            Stream.of("/inbox?text=", "/inbox/tickets.csv?text=", "/inbox/residents?text=")
                    .forEach(search -> pages.add(search + URLEncoder.encode(secret, UTF_8)));
        }
        secrets.tickets()
                .forEach(number -> Stream.of("topics", "activities", "outages")
                        .forEach(form -> pages.add("/inbox/" + form + "?tickets=" + number)));
        pages.addAll(figures());
        pages.addAll(List.of("/inbox/residents?text=3", "/inbox/figures/ratings.xlsx"));
        assertThat(pages).hasSizeGreaterThan(150);
        return pages;
    }

    private static List<String> figures() {
        return Stream.of("", "/tickets?figure=opened", "/ratings", "/week", "/month", "/year")
                .map(page -> "/inbox/figures" + page + (page.matches("/(week|month|year)") ? "?of=" + today() : ""))
                .toList();
    }

    /** A page may repeat what its address has asked for, but must not link to it. */
    private static void noteLeaks(
            String address, String text, CompanySecrets secrets, Map<String, List<String>> leaks) {
        String asked = URLDecoder.decode(address, UTF_8);
        List<String> found = secrets.all().stream()
                .filter(secret -> text.contains(asked.contains(secret) ? "href=\"/inbox/tickets/" + secret : secret))
                .toList();
        if (!found.isEmpty()) {
            leaks.put(asked, found);
        }
    }

    /** Word and Excel files are compressed and escape Chinese, so their bytes would never show a word. */
    private static String textOf(Clerk reader, String address, HttpResponse<String> answer) throws Exception {
        if (!answer.body().startsWith("PK")) {
            return answer.body();
        }
        StringBuilder text = new StringBuilder();
        Path file = Files.write(TestEnvironment.temporary().resolve("download.zip"), reader.download(address));
        try (ZipFile parts = new ZipFile(file.toFile())) {
            for (ZipEntry part : parts.stream().toList()) {
                text.append(new String(parts.getInputStream(part).readAllBytes(), UTF_8));
            }
        }
        return Parser.unescapeEntities(text.toString(), false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noFigureCountsWhatWasToldToTheCommunity(boolean severalEstates) throws Exception {
        theCompanyHasARepair(severalEstates);
        Map<String, String> his = figuresOf(manager);
        Map<String, String> theirs = figuresOf(clerk);

        new CompanySecrets(program, clerk, customer);

        assertThat(figuresOf(manager)).containsExactlyEntriesOf(his);
        figuresOf(clerk).forEach((page, text) -> assertThat(text).as(page).isNotEqualTo(theirs.get(page)));
    }

    private static Map<String, String> figuresOf(Clerk reader) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        for (String page : figures()) {
            Elements main = shown(reader, page).select("main");
            // The filters list all accounts, and the hotline's is new.
            main.select("select").remove();
            texts.put(page, main.text().replaceAll("[0-9]+:[0-9]{2}", ""));
        }
        return texts;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noFormChangesWhatWasToldToTheCommunity(boolean severalEstates) throws Exception {
        theCompanyHasARepair(severalEstates);
        CompanySecrets secrets = residentsConfide();
        Map<String, Object> before = secrets.state();
        assertThat(before).containsEntry("queue", true);
        Map<String, List<String>> leaks = new TreeMap<>();
        String csrf =
                shown(manager, "/inbox/account").expectFirst("[name=_csrf]").val();

        for (Routes each : secrets.cases) {
            Map<String, String> typed = typed(each, csrf);
            for (String address : forms(each)) {
                HttpResponse<String> answer = manager.post(address, typed);
                assertThat(answer.statusCode()).as(address).isLessThan(500);
                if (address.contains("/" + each.ticket()) || address.contains("/messages/" + each.message())) {
                    assertThat(answer.statusCode()).as(address).isIn(403, 404);
                }
                noteLeaks(address + " " + each.ticket(), answer.body(), secrets, leaks);
                Map<String, Object> after = secrets.state();
                for (String part : after.keySet()) {
                    if (!after.get(part).equals(before.get(part))) {
                        leaks.computeIfAbsent(address, key -> new ArrayList<>()).add("changes " + part);
                    }
                }
                before = after;
            }
        }

        assertThat(leaks).isEmpty();
        manager.fillIn(shown(manager, "/inbox/tickets/" + repair), "/inbox/tickets/" + repair + "/note", "note=带上梯子");
        assertThat(shown(manager, "/inbox/tickets/" + repair).text()).contains("带上梯子");
    }

    /** Returns the forms of a case, and those that take a ticket's or a resident's number in a field. */
    private List<String> forms(Routes each) {
        List<String> forms = new ArrayList<>(each.under("/inbox", HttpMethod.POST, program));
        forms.removeIf(address -> !address.matches(
                "/inbox/(tickets/.*|residents/.*|bulk.*|report.*|(topics|activities)/[0-9]+/(reports.*|result))"));
        Stream.of("merge", "link").forEach(action -> forms.add("/inbox/tickets/" + repair + "/" + action));
        assertThat(forms).hasSizeGreaterThan(45);
        return forms;
    }

    private Map<String, String> typed(Routes each, String csrf) {
        String number = each.ticket().toString();
        Map<String, String> typed = new HashMap<>(Map.of(
                "_csrf",
                csrf,
                "category",
                "noise",
                "command",
                "discard",
                "sure",
                "true",
                "name",
                "某人",
                "phone",
                CompanySecrets.CALLER_PHONE,
                "place",
                "幸福里3号楼",
                "resident",
                String.valueOf(each.resident()),
                "version",
                String.valueOf(ticket(repair).version()),
                "shown",
                number + ":" + ticket(each.ticket()).version()));
        Stream.of("note", "words", "text", "result").forEach(field -> typed.put(field, "不关社区的事"));
        Stream.of("other", "number", "ticket", "tickets", "item", "solved").forEach(field -> typed.put(field, number));
        return typed;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theApiKeepsWhatWasToldToTheCommunity(boolean severalEstates) throws Exception {
        theCompanyHasARepair(severalEstates);
        CompanySecrets secrets = residentsConfide();
        Object before = secrets.state();
        Map<String, List<String>> leaks = new TreeMap<>();
        Set<String> paths = new TreeSet<>(Set.of("/tickets?category=property-mgmt", "/tickets/" + repair + "/events"));
        secrets.all().forEach(secret -> paths.add("/tickets?q=" + URLEncoder.encode(secret, UTF_8)));

        for (Routes each : secrets.cases) {
            paths.addAll(apiPaths(each, HttpMethod.GET));
            for (String path : apiPaths(each, HttpMethod.POST)) {
                if (path.contains("/" + each.ticket())) {
                    assertThat(companySystem.post(path, "{}").status()).as(path).isEqualTo(404);
                }
            }
        }
        for (String path : paths) {
            ApiClient.Answer answer = companySystem.get(path);
            assertThat(answer.status()).as(path).isLessThan(500);
            noteLeaks(path, answer.body().toString(), secrets, leaks);
        }

        assertThat(leaks).isEmpty();
        assertThat(secrets.state()).isEqualTo(before);
        assertThat(companySystem.get("/tickets").body().toString()).contains(REPAIR);
    }

    private static List<String> apiPaths(Routes each, HttpMethod method) {
        return each.under("/api/v1/", method, program).stream()
                .map(path -> path.substring("/api/v1".length()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noWebhookOrPushTellsWhatWasToldToTheCommunity(boolean severalEstates) throws Exception {
        theCompanyHasARepair(severalEstates);
        TestResident phone = linked("韩经理");
        WireMockServer receiver = new WireMockServer(
                WireMockConfiguration.options().bindAddress("127.0.0.1").dynamicPort());
        receiver.start();
        WebhookRepository webhooks = program.bean(WebhookRepository.class);
        try {
            receiver.stubFor(post(anyUrl()).willReturn(ok()));
            program.bean(StoredSettings.class)
                    .save(Map.of(WebhookSender.LOCAL_SETTING, "true"))
                    .block();
            webhooks.add(companySystem.account().id(), "物业", URI.create("http://127.0.0.1:" + receiver.port() + "/in"))
                    .block();
            CompanySecrets secrets = residentsConfide();

            // Events leave in order, so the hidden ones have had their turn when this one arrives.
            wangFang.does(TicketAction.ESCALATE, repair, "物业一直没修");
            await().until(() -> received(receiver).contains("物业一直没修"));

            assertThat(received(receiver)).doesNotContain(secrets.all());
            assertThat(program.rows("select content from message where resident_id = " + idOf(phone))
                            .toString())
                    .contains(repair.toString())
                    .doesNotContain(secrets.all());
        } finally {
            webhooks.all()
                    .block()
                    .forEach(webhook -> webhooks.delete(webhook.id()).block());
            receiver.stop();
        }
    }

    private static String received(WireMockServer receiver) {
        return receiver.findAll(postRequestedFor(anyUrl())).stream()
                .map(LoggedRequest::getBodyAsString)
                .collect(Collectors.joining("\n"));
    }
}
