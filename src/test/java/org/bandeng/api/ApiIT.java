package org.bandeng.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.community.StaffMember.Role.DISPATCHER;
import static org.bandeng.community.StaffMember.Role.HANDLER;
import static org.bandeng.community.StaffMember.Role.VIEWER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.api.rest.RateLimiter;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.password.PasswordEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The REST API as another system uses it. */
@Tag(Tags.SLOW)
class ApiIT {

    private static final String WORDS = "长椅断了，请打13800138000";

    private final TestProgram program = TestEnvironment.program();
    private final ApiClient hotline = ApiClient.as(program, DISPATCHER);
    private final String unique = "n" + System.nanoTime();

    @AfterEach
    void leave() {
        hotline.leave();
    }

    @Test
    void theExamplesOfTheManualRun(@TempDir Path folder) throws Exception {
        Map<String, String> variables = new HashMap<>(Map.of(
                "BANDENG",
                program.address(),
                "TOKEN",
                hotline.token(),
                "ASSIGNEE",
                String.valueOf(hotline.account().id().value())));
        Instant start = program.bean(Clock.class).instant().plus(Duration.ofDays(100));
        variables.putAll(Map.of(
                "PLACE",
                hotline.placeId("幸福里7号楼2单元"),
                "START",
                start.toString(),
                "END",
                start.plusSeconds(3600).toString()));
        List<JsonNode> answers = new ArrayList<>();
        for (MatchResult block : Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/api.md")))
                .results()
                .toList()) {
            ProcessBuilder shell = new ProcessBuilder(
                    "sh",
                    "-eu",
                    Files.writeString(folder.resolve("example.sh"), block.group(1))
                            .toString());
            shell.environment().putAll(variables);
            shell.environment().put("no_proxy", "*");
            JsonNode answer = JsonMapper.shared().readTree(shell.start().getInputStream());
            assertThat(answer.isObject() && !answer.has("detail"))
                    .as("%s answers %s", block.group(1), answer)
                    .isTrue();
            variables.putIfAbsent("NUMBER", answer.path("number").asString(""));
            answers.add(answer);
        }

        ApiClient.Answer ticket = hotline.get("/tickets/" + variables.get("NUMBER"));
        ApiClient.assertFits("TicketResource", ticket.body());
        assertThat(ticket.text("/status")).isEqualTo("resolved");
        assertThat(ticket.text("/place")).isEqualTo("幸福里7号楼2单元");
        assertThat(answers).hasSizeGreaterThan(6);
        JsonNode events = hotline.get("/tickets/%s/events".formatted(variables.get("NUMBER")))
                .body();
        ApiClient.assertFits("PageEventResource", events);
        assertThat(events.findValuesAsString("action"))
                .containsExactly("open", "dispatch", "note", "dispatch", "accept", "resolve");
        assertThat(admin().get("/inbox/tickets/" + variables.get("NUMBER")).body())
                .contains("12345 的单号：HF2026112300417");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void anAdministratorMakesAndRevokesAToken() throws Exception {
        Clerk admin = admin();
        Document page = Jsoup.parse(admin.submit(
                        Jsoup.parse(admin.get("/inbox/api").body()),
                        "/inbox/api/tokens",
                        Map.of(
                                "name",
                                unique,
                                "account",
                                String.valueOf(hotline.account().id().value())))
                .body());
        ApiClient made = new ApiClient(
                program, hotline.account(), page.selectFirst("#secret").text());

        assertThat(made.get("/categories").body().toString()).contains("照明报修");
        assertThat(admin.get("/inbox/api").body()).contains(unique, "最近使用").doesNotContain(made.token());
        assertThat(program.rows("select * from api_token").toString()
                        + admin.get("/inbox/audit").body())
                .contains("新建令牌")
                .doesNotContain(made.token());
        admin.fillIn(page, "/inbox/api/tokens/revoke", "item=" + program.value("select max(id) from api_token"));
        assertThat(made.get("/categories").problem()).isEqualTo("401 unauthorized");
    }

    @Test
    void tokensAndLoginsDoNotStandInForEachOther() throws Exception {
        program.bean(StaffRepository.class)
                .changePassword(
                        hotline.account().id(),
                        program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        Clerk dispatcher = new Clerk(program);
        dispatcher.logIn(hotline.account().username(), Staff.PASSWORD);

        assertThat(dispatcher.get("/inbox/api").statusCode()).isEqualTo(403);
        assertThat(dispatcher.get("/api/v1/staff").statusCode()).isEqualTo(401);
        assertThat(dispatcher.get("/%61pi/v1/staff").statusCode()).isEqualTo(401);
        assertThat(new Clerk(program).get("/api/v1/openapi.json").body()).contains("/api/v1/tickets/{number}/resolve");
        assertThat(hotline.get("/staff").headers().firstValue("set-cookie")).isEmpty();
        program.bean(StaffRepository.class).deactivate(hotline.account().id()).block();
        assertThat(hotline.get("/staff").problem()).isEqualTo("401 unauthorized");
    }

    @Test
    void eachRoleSeesWhatItSeesOnThePages() {
        String ticket = hotline.opens("facilities", "7号楼", WORDS + unique);
        ApiClient handler = ApiClient.as(program, HANDLER, "幸福里7号楼");
        ApiClient viewer = ApiClient.as(program, VIEWER);

        assertThat(hotline.get(ticket).text("/reporter/phone")).isEqualTo("13912349876");
        assertThat(handler.get(ticket).body().toString()).contains("139****9876", "吴桂兰", WORDS);
        for (String path : List.of(ticket, ticket + "/events", "/tickets?q=" + ticket.substring(9))) {
            assertThat(viewer.get(path).body().toString())
                    .contains("长椅")
                    .doesNotContain("13800138000", "13912349876", "吴桂兰");
        }
        hotline.opens("facilities", "7号楼", WORDS);
        assertThat(hotline.get("/tickets?q=13800138000&limit=1").body().hasNonNull("nextCursor"))
                .isTrue();
        JsonNode guessed = viewer.get("/tickets?q=13800138000&limit=1").body();
        assertThat(guessed.get("items")).isEmpty();
        assertThat(guessed.hasNonNull("nextCursor")).isFalse();
        assertThat(viewer.post(ticket + "/comments", "{'text':'好'}").problem()).isEqualTo("403 forbidden");
        assertThat(viewer.post(ticket + "/external-numbers", "{'system':'a','number':'1'}")
                        .problem())
                .isEqualTo("403 forbidden");
        assertThat(handler.post(ticket + "/assign", "{'level':'street'}").problem())
                .isEqualTo("403 forbidden");
        assertThat(handler.post("/tickets", "{'description':'灯坏了','place':'7号楼'}")
                        .problem())
                .isEqualTo("403 forbidden");
    }

    @Test
    void aTicketOutsideTheAreaDoesNotExist() {
        String ticket = hotline.opens("facilities", "7号楼", unique);
        String external = "{'system':'12345','number':'%s'}".formatted(unique);
        hotline.post(ticket + "/external-numbers", external);
        ApiClient elsewhere = ApiClient.as(program, DISPATCHER, "幸福里1号楼");

        assertThat(List.of(
                        elsewhere.get(ticket),
                        elsewhere.get(ticket + "/events"),
                        elsewhere.get("/tickets/by-external-number?system=12345&number=" + unique),
                        elsewhere.post(ticket + "/resolve", "{'note':'修好了'}")))
                .extracting(ApiClient.Answer::problem)
                .containsOnly("404 not-found");
        assertThat(elsewhere.get("/tickets?q=" + unique).body().get("items")).isEmpty();
        assertThat(elsewhere.get("/places").body().findValuesAsString("fullName"))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("幸福里1号楼"));
        assertThat(elsewhere
                        .post("/tickets", "{'description':'灯坏了','place':'7号楼'}")
                        .problem())
                .isEqualTo("422 invalid place");
        assertThat(elsewhere
                        .post("/tickets", "{'description':'灯坏了','place':'1号楼','externalNumber':%s}".formatted(external))
                        .text("/detail"))
                .startsWith("Another ticket has");
        assertThat(audited(elsewhere)).contains("refused /api/v1" + ticket + " API 热线");
    }

    @Test
    void concurrentRepeatsOpenOneTicket() {
        String body = "{'description':'长椅断了%s','place':'7号楼'}".formatted(unique);
        assertThat(hotline.post("/tickets", "{}", "Idempotency-Key", "k").status())
                .as("a refusal leaves the key unused")
                .isEqualTo(422);

        List<CompletableFuture<ApiClient.Answer>> calls = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> hotline.post("/tickets", body, "Idempotency-Key", "k"), task -> new Thread(task).start()))
                .limit(4)
                .toList();

        assertThat(calls.stream()
                        .map(CompletableFuture::join)
                        .map(answer -> answer.status() + " "
                                + answer.headers().firstValue("location").orElse(""))
                        .distinct())
                .singleElement()
                .asString()
                .startsWith("201 /api/v1/tickets/");
        assertThat(hotline.get("/tickets?q=" + unique).body().get("items")).hasSize(1);
        assertThat(hotline.post("/tickets", body.replace("7号楼", "6号楼"), "Idempotency-Key", "k")
                        .problem())
                .isEqualTo("422 idempotency-key-reused");
    }

    @Test
    void anExternalNumberBelongsToOneTicket() {
        String external = "{'system':'12345','number':'%s'}".formatted(unique);
        String body = "{'description':'%s','category':'facilities','place':'7号楼','externalNumber':%s}"
                .formatted(unique, external);
        String number = hotline.post("/tickets", body).text("/number");

        assertThat(hotline.post("/tickets", body).text("/detail")).startsWith("Ticket " + number);
        assertThat(hotline.get("/tickets?q=" + unique).body().get("items")).hasSize(1);
        assertThat(hotline.post("/tickets/" + number + "/external-numbers/remove", external)
                        .body()
                        .get("externalNumbers"))
                .isEmpty();
        String again = "/tickets/" + hotline.post("/tickets", body).text("/number");
        hotline.post(again + "/resolve", "{'note':'修好了'}");
        program.bean(ExternalNumberRepository.class)
                .erase((long) program.value("select resident_id from ticket where number = " + again.substring(9)))
                .block();
        assertThat(hotline.get(again).body().get("externalNumbers"))
                .as("after an erasure")
                .isEmpty();
    }

    @Test
    void cursorsLeadThroughAList() {
        List<String> opened = Stream.generate(
                        () -> hotline.opens("facilities", "7号楼", unique).substring(9))
                .limit(3)
                .toList();

        ApiClient.Answer first = hotline.get("/tickets?limit=2&open=true&q=" + unique);
        ApiClient.Answer last =
                hotline.get("/tickets?limit=2&open=true&q=" + unique + "&cursor=" + first.text("/nextCursor"));
        ApiClient.Answer places = hotline.get("/places?limit=1");

        assertThat(first.body().findValuesAsString("number")).containsExactly(opened.get(2), opened.get(1));
        assertThat(last.body().findValuesAsString("number")).containsExactly(opened.get(0));
        assertThat(last.body().get("nextCursor").isNull()).isTrue();
        assertThat(hotline.get("/places?limit=1&cursor=" + places.text("/nextCursor"))
                        .text("/items/0/id"))
                .isEqualTo(hotline.get("/places").text("/items/1/id"));
        ApiClient.assertFits("PageTicketResource", last.body());
        ApiClient.assertFits("PagePlaceResource", places.body());
    }

    @Test
    void changesFollowTheTicketsRules() {
        String ticket = hotline.opens("facilities", "7号楼", unique);

        assertThat(hotline.post(ticket + "/resolve", "{'note':'修好了','version':1}")
                        .problem())
                .isEqualTo("409 changed");
        assertThat(hotline.post(ticket + "/resolve", "{'note':'不归我们','outcome':'explained'}")
                        .text("/detail"))
                .contains("按规定不能这样办");
        assertThat(hotline.post(ticket + "/assign", "{'assigneeId':0}").problem())
                .isEqualTo("422 invalid assigneeId");
        assertThat(hotline.post(ticket + "/comments", "{'text':'@王芳 请看','toResidents':true}")
                        .problem())
                .isEqualTo("422 invalid text");
        assertThat(hotline.post(ticket + "/comments", "{'text':'<a href=x>配件</a>到了\\u0000'}")
                        .status())
                .isEqualTo(200);
        assertThat(hotline.get(ticket + "/events").body().toString()).contains("\"note\":\"配件到了\",\"internal\":true");
        assertThat(hotline.post(ticket + "/resolve", "{'note':'请找园林局','outcome':'explained','reason':'按规定不能这样办'}")
                        .text("/outcome"))
                .isEqualTo("explained");
        assertThat(hotline.post(ticket + "/assign", "{'level':'street'}").problem())
                .isEqualTo("409 wrong-status");
        assertThat(audited(hotline))
                .contains(
                        "read-ticket %s API 热线".formatted(ticket.substring(9)),
                        "api-change /api/v1/tickets API 热线 " + ticket.substring(9));

        String rubbish = hotline.opens("sanitation", "7号楼", unique);
        assertThat(hotline.post(rubbish + "/resolve", "{'note':'清走了'}").problem())
                .isEqualTo("409 photo-missing");
        assertThat(hotline.get(rubbish).text("/status")).as("not even accepted").isEqualTo("dispatched");
    }

    @Test
    void aMistakeNamesItsField() {
        Map<String, String> bodies = Map.of(
                "{'place':'7号楼'}",
                "422 invalid description",
                "{'description':'灯坏了'}",
                "422 invalid place",
                "{'description':'灯坏了','placeId':-1}",
                "422 invalid placeId",
                "{'description':'灯坏了','placeId':'七'}",
                "422 invalid placeId",
                "{'description':'灯坏了','place':'7号楼','category':'lamp'}",
                "422 invalid category",
                "{'description':'灯坏了','place':'7号楼','urgnet':true}",
                "422 invalid urgnet",
                "{'description':'灯坏了','place':'7号楼','reporter':{'phone':'12'}}",
                "422 invalid reporter.phone",
                "{'description':'%s','place':'7号楼'}".formatted("长".repeat(2001)),
                "422 invalid description",
                "{'description':",
                "400 bad-request",
                "null",
                "400 bad-request");
        Map<String, String> paths = Map.of(
                "/tickets?limit=201", "422 invalid limit",
                "/tickets?limit=many", "422 invalid limit",
                "/tickets?cursor=x", "422 invalid cursor",
                "/tickets?status=lost", "422 invalid status",
                "/tickets?openedFrom=yesterday", "422 invalid openedFrom",
                "/tickets/by-external-number?number=1", "422 invalid system",
                "/tickets/abc", "404 not-found",
                "/nothing", "404 not-found");

        bodies.forEach((body, problem) ->
                assertThat(hotline.post("/tickets", body).problem()).as(body).isEqualTo(problem));
        paths.forEach((path, problem) ->
                assertThat(hotline.get(path).problem()).as(path).isEqualTo(problem));
        assertThat(hotline.post("/tickets", "a=b", "Content-Type", "application/x-www-form-urlencoded")
                        .problem())
                .isEqualTo("415 unsupported-media-type");
        assertThat(hotline.post("/staff", "{}").problem()).isEqualTo("405 method-not-allowed");
    }

    @Test
    void aTokenOverItsLimitMustWait() {
        assertThat(hotline.get("/staff").headers().firstValue("ratelimit-remaining"))
                .hasValue("299");
        IntStream.range(0, 299).forEach(call -> program.bean(RateLimiter.class).count(hotline.token()));

        ApiClient.Answer refused = hotline.get("/staff");

        assertThat(refused.problem()).isEqualTo("429 rate-limit");
        assertThat(refused.headers().firstValueAsLong("retry-after").orElseThrow())
                .isBetween(1L, 60L);
    }

    private Clerk admin() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        return admin;
    }

    private List<Object> audited(ApiClient client) {
        return program
                .rows("select concat_ws(' ', action, subject, detail) as line from audit_entry where staff_id = "
                        + client.account().id().value())
                .stream()
                .map(row -> row.get("line"))
                .toList();
    }
}
