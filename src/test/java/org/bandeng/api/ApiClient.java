package org.bandeng.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.bandeng.api.rest.ApiTokenRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.outage.OutageService;
import org.bandeng.support.Staff;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Another system, with an account and a token of its own. */
public record ApiClient(TestProgram program, StaffMember account, String token) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public record Answer(int status, HttpHeaders headers, JsonNode body) {

        public String text(String pointer) {
            return body.at(pointer).asString("");
        }

        /** Returns the status, the code and the field of a problem. */
        public String problem() {
            assertThat(headers.firstValue("content-type")).as("%s", body).hasValue("application/problem+json");
            assertFits("Problem", body);
            return "%d %s %s".formatted(status, text("/code"), text("/field")).strip();
        }
    }

    public static ApiClient as(TestProgram program, StaffMember.Role role, String... areas) {
        StaffMember account = program.bean(StaffRepository.class)
                .add("api" + System.nanoTime(), "物业系统", role, "{noop}never-used")
                .block();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(account.id(), List.of(areas))
                        .block())
                .isEmpty();
        return new ApiClient(
                program,
                account,
                program.bean(ApiTokenRepository.class)
                        .create(account.id(), "热线")
                        .block());
    }

    /** Asserts that a body is what the OpenAPI document says of a type. */
    public static void assertFits(String type, JsonNode body) {
        ObjectNode schema = (ObjectNode) JsonMapper.shared().readTree(Path.of("src/main/resources/api/openapi.json"));
        schema.retain("components").put("$ref", "#/components/schemas/" + type);
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(schema)
                        .validate(body))
                .isEmpty();
    }

    public Answer get(String path) {
        return send(request(path));
    }

    /** Single quotes in the body stand for double ones. */
    public Answer post(String path, String json, String... headers) {
        HttpRequest.Builder request = request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return send(request);
    }

    /** Opens a ticket for a caller and returns its path. */
    public String opens(String category, String place, String words) {
        Answer opened = post(
                "/tickets",
                "{'category':'%s','place':'%s','description':'%s','reporter':{'name':'吴桂兰','phone':'139 1234 9876'}}"
                        .formatted(category, place, words));
        assertThat(opened.status).as("%s", opened.body).isEqualTo(201);
        return "/tickets/" + opened.text("/number");
    }

    String placeId(String fullName) {
        return get("/places?limit=200")
                .body()
                .get("items")
                .valueStream()
                .filter(place -> place.get("fullName").asString().equals(fullName))
                .findFirst()
                .orElseThrow()
                .get("id")
                .asString();
    }

    /** Other tests share the program, and neither expect these accounts nor neighbours' reports of the same thing. */
    public void leave() {
        program.rows("select id from activity where status = 'open' and organizer_id = "
                        + account.id().value())
                .forEach(row -> program.bean(OutageService.class)
                        .cancel((long) row.get("id"), "")
                        .block());
        program.rows(
                        "select t.number from ticket t join ticket_event e on e.ticket_id = t.id and e.version = 1 where t.open and e.staff_id = "
                                + account.id().value())
                .forEach(row -> Staff.wangFang(program)
                        .does(TicketAction.WITHDRAW, new TicketNumber((long) row.get("number")), ""));
        program.rows(
                "update staff set left_at = now() - interval '1 year' where username like 'api%' and name = '物业系统'");
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(program.address() + "/api/v1" + path))
                .header("Authorization", "Bearer " + token);
    }

    private static Answer send(HttpRequest.Builder request) {
        HttpResponse<String> answer = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return new Answer(
                answer.statusCode(), answer.headers(), JsonMapper.shared().readTree(answer.body()));
    }
}
