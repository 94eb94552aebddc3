package org.bandeng.simulation;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.api.rest.ApiTokenRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The logins and tokens with which staff and API clients reach the program over HTTP. They last through all months. */
final class EntryPoints {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ADMINISTRATOR = "admin";

    private final TestProgram program;
    private final Map<String, Session> sessions = new HashMap<>();
    private final String clientToken;
    private final String viewerToken;

    private record Session(Clerk browser, String csrf) {}

    EntryPoints(TestProgram program, long viewer) throws Exception {
        this.program = program;
        StaffMember client = program.bean(StaffRepository.class)
                .add("hotline", "热线平台", StaffMember.Role.DISPATCHER, "{noop}never-used")
                .block();
        clientToken =
                program.bean(ApiTokenRepository.class).create(client.id(), "热线").block();
        viewerToken = program.bean(ApiTokenRepository.class)
                .create(new StaffId(viewer), "大屏")
                .block();
        for (String username : List.of(
                ADMINISTRATOR,
                Person.CLERK.code(),
                Person.HANDLER.code(),
                Person.MANAGER.code(),
                Person.RIVAL.code())) {
            Clerk browser = new Clerk(program);
            browser.logIn(username, Staff.PASSWORD);
            String csrf = Jsoup.parse(browser.get("/inbox/account").body())
                    .expectFirst("input[name=_csrf]")
                    .val();
            sessions.put(username, new Session(browser, csrf));
        }
    }

    /**
     * Sends a form.
     *
     * @param who null for the administrator
     * @param fields NAME=VALUE
     */
    HttpResponse<String> submit(@Nullable Person who, String path, String... fields) throws Exception {
        Session session = session(who);
        Map<String, String> form = new HashMap<>(Map.of("_csrf", session.csrf));
        Stream.of(fields).map(field -> field.split("=", 2)).forEach(field -> form.put(field[0], field[1]));
        return session.browser.post(path, form);
    }

    HttpResponse<String> open(@Nullable Person who, String path) throws Exception {
        return session(who).browser.get(path);
    }

    /** A steward has no login. The address of the phone page stands in for it. */
    private Session session(@Nullable Person who) {
        return sessions.computeIfAbsent(
                who == null ? ADMINISTRATOR : who.code(), steward -> new Session(new Clerk(program), ""));
    }

    HttpResponse<String> callApi(String path, Map<String, Object> body) throws Exception {
        return send(request(path, clientToken)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body))));
    }

    HttpResponse<String> readApiAsViewer(String path) throws Exception {
        return send(request(path, viewerToken));
    }

    private HttpRequest.Builder request(String path, String token) {
        return HttpRequest.newBuilder(URI.create(program.address() + "/api/v1" + path))
                .header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
