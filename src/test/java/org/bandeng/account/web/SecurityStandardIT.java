package org.bandeng.account.web;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.bandeng.account.TotpService;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.media.MediaSource;
import org.bandeng.media.MediaStore;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.MethodParameter;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/** Requirements of the OWASP standard that no other test covers, in the order of {@code docs/reference/asvs.md}. */
@Tag(Tags.SLOW)
class SecurityStandardIT {

    private static final String PHONE = "13912349876";

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final StaffRepository accounts = program.bean(StaffRepository.class);
    private final HttpClient http = HttpClient.newHttpClient();
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
    }

    @Test
    void passwordsCanBePastedAndFilledIn() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);

        for (String path : List.of("/login", "/inbox/account")) {
            Document page = page(path);
            assertThat(page.select("input[type=password]"))
                    .as(path)
                    .isNotEmpty()
                    .allMatch(field -> field.attr("autocomplete").endsWith("-password"));
            for (String script : page.select("script[src^=/assets/]").eachAttr("src")) {
                assertThat(clerk.get(script).body()).as(script).doesNotContain("paste");
            }
        }
    }

    @Test
    void theSamePasswordHasAnotherHashForEachAccount() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);
        String name = "same" + System.nanoTime();
        for (String username : List.of(name + "-a", name + "-b")) {
            clerk.submit(
                    page("/inbox/staff"),
                    "/inbox/staff",
                    Map.of("username", username, "name", "周明", "password", Staff.PASSWORD, "role", "viewer"));
        }

        assertThat(program.rows("select password_hash from staff where username like '%s-_'".formatted(name)))
                .extracting(row -> String.valueOf(row.get("password_hash")))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(hash -> hash.startsWith("{bcrypt}"));
    }

    /** Checks the production encoder, because the other tests use a faster one. */
    @Test
    void theProductionEncoderUsesBcryptWithWorkFactorTen() {
        assertThat(SecurityConfiguration.passwordEncoder().encode(Staff.PASSWORD))
                .startsWith("{bcrypt}$2a$10$");
    }

    @Test
    void anExpiredTotpCodeIsRefused() throws Exception {
        StaffMember member = hired();
        byte[] key = beginsSecondFactor(member);

        assertThat(logsIn(member, code(key, TestTime.now().minusSeconds(60)))).endsWith("/login?error");
        assertThat(logsIn(member, code(key, TestTime.now()))).endsWith("/inbox");
    }

    @Test
    void aLostPhoneIsRevokedWithItsSessions() throws Exception {
        StaffMember member = hired();
        byte[] key = beginsSecondFactor(member);
        assertThat(logsIn(member, code(key, TestTime.now()))).endsWith("/inbox");
        assertThat(clerk.get("/inbox").statusCode()).isEqualTo(200);

        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        admin.submit(
                Jsoup.parse(admin.get("/inbox/staff").body()),
                "/inbox/staff/%d/second-factor/end".formatted(member.id().value()),
                Map.of());

        await("the login").until(() -> clerk.get("/inbox").statusCode() == 302);
        assertThat(logsIn(member, "")).endsWith("/inbox");
    }

    private byte[] beginsSecondFactor(StaffMember member) {
        byte[] key = program.bean(TotpService.class).generateKey();
        accounts.changeTotpKey(member.id(), key).block();
        return key;
    }

    private static String code(byte[] key, Instant when) throws Exception {
        TimeBasedOneTimePasswordGenerator phone = new TimeBasedOneTimePasswordGenerator();
        return phone.generateOneTimePasswordString(new SecretKeySpec(key, phone.getAlgorithm()), when);
    }

    @Test
    void noUrlContainsTheSessionToken() throws Exception {
        HttpResponse<String> login = clerk.logIn("admin", Staff.PASSWORD);

        assertThat(login.headers().firstValue("location")).hasValue("/inbox");
        assertThat(clerk.get("/inbox").body()).doesNotContain(sessionOf(login));
        assertThat(new Clerk(program).get("/inbox?SESSION=" + sessionOf(login)).statusCode())
                .as("nor is it taken from there")
                .isEqualTo(302);
    }

    @Test
    void aLoginGetsANewSessionToken() throws Exception {
        String before = sessionOf(clerk.get("/login"));
        String after = sessionOf(clerk.logIn("admin", Staff.PASSWORD));

        assertThat(open("/inbox", "SESSION=" + after).statusCode()).isEqualTo(200);
        assertThat(open("/inbox", "SESSION=" + before).statusCode()).isEqualTo(302);
    }

    @Test
    void sessionTokensAreRandomUuids() throws Exception {
        assertThat(UUID.fromString(sessionOf(clerk.get("/login"))).version())
                .as("122 random bits")
                .isEqualTo(4);
    }

    private static String sessionOf(HttpResponse<String> answer) {
        return answer.headers().allValues("set-cookie").stream()
                .filter(cookie -> cookie.startsWith("SESSION="))
                .map(cookie -> cookie.replaceFirst("SESSION=([^;]+).*", "$1"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void noFolderIsListed() throws Exception {
        for (String path : List.of("/assets/", "/assets/vendor/", "/webjars/", "/webjars/htmx.org/")) {
            assertThat(clerk.get(path).statusCode()).as(path).isEqualTo(404);
        }
    }

    @Test
    void aRoleSentTwiceGivesNoFurtherRights() throws Exception {
        StaffMember viewer = hired();
        String address = "/inbox/staff/" + viewer.id().value();
        clerk.logIn("admin", Staff.PASSWORD);
        String token = page("/inbox/staff").selectFirst("input[name=_csrf]").val();
        String form = "_csrf=%s&role=viewer".formatted(URLEncoder.encode(token, StandardCharsets.UTF_8));

        clerk.postForm(address + "?role=admin", form);
        assertThat(accounts.find(viewer.id()).block()).as("in the address, too").isEqualTo(viewer);
        clerk.postForm(address, form + "&role=admin");
        assertThat(accounts.find(viewer.id()).block()).as("twice in the form").isEqualTo(viewer);
    }

    @Test
    void aFormChangesNoFieldOfAnother() throws Exception {
        StaffMember viewer = hired();
        logsIn(viewer, "");
        Map<String, String> typed = Map.of(
                "current", Staff.PASSWORD,
                "password", "quite-another",
                "repeated", "quite-another",
                "username", "root",
                "role", "admin");

        assertThat(clerk.submit(page("/inbox/account"), "/inbox/account", typed)
                        .headers()
                        .firstValue("location"))
                .hasValue("/login?changed");
        assertThat(accounts.find(viewer.id()).block()).isEqualTo(viewer);
    }

    @Test
    void everyFormIsARecordOfItsFields() {
        assertThat(handlers().values().stream()
                        .flatMap(handler -> Stream.of(handler.getMethodParameters()))
                        .filter(parameter -> parameter.hasParameterAnnotation(ModelAttribute.class))
                        .map(MethodParameter::getParameterType))
                .isNotEmpty()
                .allMatch(Class::isRecord);
    }

    @Test
    void noRedirectLeavesTheSite() throws Exception {
        clerk.get("//example.org/inbox");
        assertThat(clerk.logIn("admin", Staff.PASSWORD).headers().firstValue("location"))
                .hasValue("/inbox");
        assertThat(clerk.get("/language?to=https://example.org").headers().firstValue("location"))
                .hasValue("/inbox");

        weChat.on(get(urlPathEqualTo("/sns/oauth2/access_token")).willReturn(okJson("""
                {"access_token":"A","expires_in":7200,"openid":"oSomebody"}""")));
        assertThat(open("/r/oauth?state=S&code=" + System.nanoTime(), "bandeng-state=S.1./example")
                        .headers()
                        .firstValue("location"))
                .hasValue("/r/me");
    }

    @Test
    void inputIsNotEvaluatedAsATemplate() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);
        String typed = "${7919*7919} [[${7919*7919}]] __${7919*7919}__ #{login.title}";

        Document again = Jsoup.parse(clerk.submit(
                        page("/inbox/report"),
                        "/inbox/report",
                        Map.of("words", typed, "category", "lighting", "place", " "))
                .body());

        assertThat(again.selectFirst("textarea[name=words]").text()).isEqualTo(typed);
        assertThat(page("/inbox/staff?said=$%7B7919*7919%7D").text()).doesNotContain("7919", "62710561");
    }

    @Test
    void inputIsEscapedInJson() throws Exception {
        String json =
                clerk.get("/open311/v2/services/%22%7D%5D%3Cscript%3E.json").body();

        assertThat(new JsonMapper().readTree(json).get(0).path("description").asString())
                .isEqualTo("service_code was not found: \"}]<script>");
    }

    @Test
    void nothingOutsideItsFolderIsReadAsAPicture() {
        assertThatThrownBy(() ->
                        program.bean(MediaStore.class).get("../master-key").block())
                .hasMessageContaining("No key of a kept object");
    }

    @Test
    void aTelephoneNumberIsEncryptedWithANonceOfItsOwn() {
        PhoneContacts contacts = program.bean(PhoneContacts.class);
        ResidentId one = contacts.add("吴大妈", PHONE).block();
        ResidentId other = contacts.add("吴大妈", PHONE).block();

        assertThat(contacts.find(one).block().phone()).isEqualTo(PHONE);
        assertThat(program.rows("""
                        select count(distinct substring(phone from 1 for 16)) as nonces,
                            max(position(convert_to('%s', 'UTF8') in phone)) as readable
                        from resident where id in (%d, %d)""".formatted(PHONE, one.value(), other.value())))
                .containsExactly(Map.of("nonces", 2L, "readable", 0));
    }

    @Test
    @ExtendWith(ConsoleCapture.class)
    void theLogHasNoSecretsOrMessages(ConsoleCapture.Output console) throws Exception {
        TestResident auntLi = TestResident.of(program);
        auntLi.says("我家门铃不响了，电话" + PHONE);
        clerk.logIn("admin", "a-wrong-guess");
        String session = sessionOf(clerk.logIn("admin", Staff.PASSWORD));
        clerk.get("/wechat?openid=" + auntLi.openId());

        assertThat(console.all())
                .contains("A call to /wechat was refused")
                .doesNotContain(Staff.PASSWORD, "a-wrong-guess", session, auntLi.openId(), PHONE, "门铃");
    }

    @Test
    void auditEntriesCannotBeChanged() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);

        assertThatThrownBy(() -> program.rows(
                        "update audit_entry set detail = 'nothing' where id = (select max(id) from audit_entry)"))
                .hasStackTraceContaining("What the audit log has is not changed");
    }

    @Test
    void aServerWithoutATrustedCertificateIsNotAsked() {
        WireMockServer stranger =
                new WireMockServer(WireMockConfiguration.options().dynamicPort().dynamicHttpsPort());
        stranger.start();
        try {
            weChat.on(
                    get(urlPathEqualTo("/cgi-bin/media/get")).willReturn(okJson("""
                    {"video_url":"https://localhost:%d/video.mp4"}""".formatted(stranger.httpsPort()))));

            assertThatThrownBy(() -> program.bean(MediaSource.class).fetch("m1").block())
                    .hasStackTraceContaining("PKIX path building failed");
        } finally {
            stranger.stop();
        }
    }

    @Test
    void uploadedFileNamesAreIgnored() throws Exception {
        TestResident auntLi = TestResident.of(program);
        auntLi.says("你好");
        long resident = (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'");
        clerk.logIn("admin", Staff.PASSWORD);
        String address = "/inbox/residents/" + resident;

        clerk.upload(
                page(address), address + "/messages", "picture", Map.of(), Map.of("../../master-key", FakeWeChat.JPEG));

        assertThat(program.value("select file = id || '.jpg' from media where resident_id = " + resident))
                .isEqualTo(true);
    }

    @Test
    void onlyFilesForBrowsersAreServed() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);

        assertThat(clerk.get("/assets/bandeng.css").statusCode()).isEqualTo(200);
        for (String path : List.of(
                "/application.yaml",
                "/assets/../../application.yaml",
                "/assets/%2e%2e/%2e%2e/application.yaml",
                "/db/migration/V1__first_slice.sql",
                "/org/bandeng/BandengApplication.class",
                "/inbox/dialogs/..%2Fapplication.yaml")) {
            assertThat(clerk.get(path).statusCode()).as(path).isIn(400, 404);
        }
    }

    @Test
    void onlyGetAndPostAreAccepted() throws Exception {
        assertThat(handlers().keySet())
                .isNotEmpty()
                .allSatisfy(mapping -> assertThat(mapping.getMethodsCondition().getMethods())
                        .hasSize(1)
                        .isSubsetOf(RequestMethod.GET, RequestMethod.POST));
        for (String method : List.of("PUT", "PATCH", "DELETE", "TRACE")) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(program.address() + "/open311/v2/services.json"))
                    .method(method, HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .as(method)
                    .isIn(400, 405);
        }
    }

    @Test
    void everyPageSaysItsCharacterSet() throws Exception {
        assertUtf8("/login");
        clerk.logIn("admin", Staff.PASSWORD);

        for (String path : List.of("/inbox", "/inbox/nothing", "/r/t/nonsense")) {
            assertUtf8(path);
        }
    }

    private void assertUtf8(String path) throws Exception {
        assertThat(clerk.get(path).headers().firstValue("content-type").orElse(""))
                .as(path)
                .isEqualToIgnoringCase("text/html;charset=UTF-8");
    }

    /** Returns all request mappings with their handler methods. */
    private Map<RequestMappingInfo, HandlerMethod> handlers() {
        return program.bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods();
    }

    /** Creates a staff member with the viewer role. */
    private StaffMember hired() {
        String hash = program.bean(PasswordEncoder.class).encode(Staff.PASSWORD);
        return accounts.add("standard" + System.nanoTime(), "周明", StaffMember.Role.VIEWER, hash)
                .block();
    }

    /** Logs in and returns the redirect location. */
    private String logsIn(StaffMember member, String code) throws Exception {
        return clerk.submit(
                        page("/login"),
                        "/login",
                        Map.of("username", member.username(), "password", Staff.PASSWORD, "code", code))
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }

    /** Sends a GET request with only this cookie. */
    private HttpResponse<String> open(String path, String cookie) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(program.address() + path))
                        .header("Cookie", cookie)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
