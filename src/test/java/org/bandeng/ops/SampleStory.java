package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bandeng.ops.backup.SampleStores;
import org.bandeng.support.Patience;
import org.bandeng.support.Staff;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plays the lines of a sample's {@code story.txt} with a running program. {@code README.md} beside the samples lists them. */
public final class SampleStory {

    private static final Logger LOG = LoggerFactory.getLogger(SampleStory.class);
    private static final Pattern VALUE = Pattern.compile("\\$\\{([a-z]+)}");

    private final HttpClient http = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final String address;
    private final Clock clock;
    private final SampleStores stores;
    private final Map<String, String> values;
    private String last = "";

    /** @param values what {@code ${name}} stands for; {@code remember} adds to it */
    public SampleStory(String address, Clock clock, SampleStores stores, Map<String, String> values) {
        this.address = address;
        this.clock = clock;
        this.stores = stores;
        this.values = values;
    }

    /** Plays all lines and fails with every one whose result lacks the words after {@code =>}. */
    public void play(List<String> lines) throws IOException, InterruptedException {
        post("/login", "username=admin&password=" + Staff.PASSWORD, "/login");
        SoftAssertions results = new SoftAssertions();
        for (String line : lines) {
            String filled = VALUE.matcher(line).replaceAll(name -> values.getOrDefault(name.group(1), "?"));
            List<String> parts = List.of(filled.split(" => ", -1));
            List<String> words = List.of(parts.get(0).split(" ", 2));
            last = run(words.get(0), words.get(1), parts.subList(1, parts.size()));
            LOG.info("{} → {}", parts.get(0), last.substring(0, Math.min(200, last.length())));
            parts.stream()
                    .skip(1)
                    .forEach(wanted -> results.assertThat(last).as(line).contains(wanted));
        }
        results.assertAll();
    }

    /** Posts a form as the administrator, with values that a story's line cannot hold. */
    public String submit(String path, Map<String, String> fields) throws IOException, InterruptedException {
        post("/login", "username=admin&password=" + Staff.PASSWORD, "/login");
        return textOf(post(path, fields.entrySet().stream(), "/inbox/account"));
    }

    private String run(String verb, String rest, List<String> wanted) throws IOException, InterruptedException {
        List<String> words = List.of((rest + " ").split(" ", 2));
        String first = words.get(0);
        String more = words.get(1).strip();
        return switch (verb) {
            case "says" -> resident(first).says(more);
            case "taps" -> resident(first).taps(more, "好");
            case "scans" -> resident(first).event("SCAN", more);
            case "get" -> textOf(get(first));
            case "post" -> textOf(post(first, more, "/inbox/account"));
            case "upload" -> textOf(upload(first, more.replace("|", "\n")));
            case "api" -> callApi(first, more);
            case "sql" -> stores.query(rest);
            case "await" -> awaitRows(rest, wanted);
            case "file" -> readFile(stores.dialogs().resolve(first));
            case "remember" -> remember(first, more);
            default -> throw new IllegalArgumentException("A story has no line \"" + verb + "\"");
        };
    }

    private TestResident resident(String name) {
        return TestResident.known("oSample" + name + "_".repeat(21 - name.length()), address, clock);
    }

    private String awaitRows(String sql, List<String> wanted) {
        await(sql)
                .atMost(Patience.LIMIT)
                .untilAsserted(() -> assertThat(stores.query(sql)).contains(wanted));
        return stores.query(sql);
    }

    private static String readFile(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "no such file";
    }

    private String remember(String name, String regex) {
        Matcher found = Pattern.compile(regex).matcher(last);
        values.put(name, found.find() ? found.group(1) : "0");
        return last;
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(address + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String fields, String pageWithToken)
            throws IOException, InterruptedException {
        return post(
                path,
                Stream.of(fields.split("&", -1))
                        .filter(field -> field.contains("="))
                        .map(field -> field.split("=", 2))
                        .map(field -> Map.entry(field[0], field[1].replace("|", "\n"))),
                pageWithToken);
    }

    private HttpResponse<String> post(String path, Stream<Map.Entry<String, String>> fields, String pageWithToken)
            throws IOException, InterruptedException {
        String token = csrfToken(pageWithToken);
        String body = Stream.concat(Stream.of(Map.entry("_csrf", token)), fields)
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return http.send(
                HttpRequest.newBuilder(URI.create(address + path))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> upload(String path, String csv) throws IOException, InterruptedException {
        String body = """
                --part\r
                Content-Disposition: form-data; name="_csrf"\r
                \r
                %s\r
                --part\r
                Content-Disposition: form-data; name="file"; filename="sample.csv"\r
                \r
                %s\r
                --part--\r
                """.formatted(csrfToken("/inbox/account"), csv);
        return http.send(
                HttpRequest.newBuilder(URI.create(address + path))
                        .header("Content-Type", "multipart/form-data; boundary=part")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String csrfToken(String page) throws IOException, InterruptedException {
        return Jsoup.parse(get(page).body()).select("input[name=_csrf]").val();
    }

    private String callApi(String token, String pathAndBody) throws IOException, InterruptedException {
        String[] parts = pathAndBody.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + "/api/v1" + parts[0]))
                .header("Authorization", "Bearer " + token);
        if (parts.length > 1) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(parts[1]));
        }
        HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    /**
     * Returns the status, the address after all redirects, the text, and the fields that hold a link or a preview's token: {@code
     * 200 /inbox/topics/11 …}.
     */
    private String textOf(HttpResponse<String> page) {
        Document html = Jsoup.parse(page.body());
        String fields = html.select("input[readonly], input[name=token]").stream()
                .map(field -> " " + field.attr("name") + "=" + field.val())
                .collect(Collectors.joining());
        return "%d %s %s%s"
                .formatted(page.statusCode(), page.uri().toString().replace(address, ""), html.text(), fields);
    }
}
