package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.bandeng.ops.DeclaredRoutes;
import org.bandeng.support.Curl;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends large bodies to the jar with the flags of {@code bin/start}. It runs as a sandbox, which has the most routes. */
@Isolated("The program has the timeouts of production")
@Tag(Tags.JAR)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LargeBodiesIT {

    private static final List<String> CHUNKED = List.of("-H", "Transfer-Encoding: chunked");
    private static final Path FILES = TestEnvironment.temporary();
    private static final Path TEMPORARY = TestEnvironment.temporary();

    private static PackagedProgram program;
    private static Curl client;
    private static List<String> credentials;
    private static String number;
    private static String residentLink;
    private static String workLink;
    private static Path picture;

    @BeforeAll
    static void start() throws IOException {
        ProcessBuilder start = new ProcessBuilder(
                "bin/start",
                "--server.port=0",
                "--bandeng.data-dir=" + TestEnvironment.temporary(),
                "--bandeng.admin.initial-password=" + Staff.PASSWORD);
        // Without a folder for it, no class-data archive is written.
        start.environment().put("ARCHIVE", FILES.resolve("none/archive").toString());
        start.environment().put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + TEMPORARY);
        program = PackagedProgram.launch(start);
        client = new Curl(program.address());
        logIn();
        report();
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(4000, 3000, BufferedImage.TYPE_3BYTE_BGR), "jpg", jpeg);
        picture = Files.write(FILES.resolve("picture.jpg"), Arrays.copyOf(jpeg.toByteArray(), 9_500_000));
    }

    private static void logIn() {
        client.visit("/login", "-d", "username=admin&password=%s&_csrf=%s".formatted(Staff.PASSWORD, csrf("/login")));
        String csrf = csrf("/inbox/api");
        String account = Jsoup.parse(client.visit("/inbox/api").body())
                .select("[name=account] option:contains(admin)")
                .val();
        String token = find(
                "bandeng_[0-9a-f]+",
                client.visit("/inbox/api/tokens", "-d", "name=hotline&account=%s&_csrf=%s".formatted(account, csrf))
                        .body());
        credentials = List.of("-H", "X-CSRF-TOKEN: " + csrf, "-H", "Authorization: Bearer " + token);
    }

    private static void report() {
        send("/simulator/personas/repairer", "-d", "");
        client.visit("/simulator");
        send("/simulator/personas/resident", "-d", "");
        client.visit("/simulator");
        number = find("(?<=编号 )[0-9]+", says(client, "3号楼2单元楼道灯坏了", "编号"));
        send("/simulator/personas/repairer", "-d", "");
        workLink = find("(?<=/r/w/)[\\w-]+", says(client, "接单 " + number, "/r/w/"));
        send("/simulator/personas/resident", "-d", "");
        residentLink = find("(?<=/r/t/)[\\w-]+", says(client, "查进度", "/r/t/"));
        send("/inbox/topics", "-d", "title=Lockers");
    }

    @BeforeEach
    void theProgramRuns() {
        assertThat(program.isRunning())
                .as("an earlier test has ended the program")
                .isTrue();
    }

    @AfterEach
    void nothingIsLeftBehind() {
        assertThat(program.isRunning()).as(program::console).isTrue();
        assertThat(program.console()).doesNotContain("OutOfMemoryError", " ERROR ");
        await("the temporary files").until(() -> uploadedFiles().isEmpty());
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @ParameterizedTest
    @CsvSource({
        "/r/t/{token}/words, picture",
        "/r/w/{token}/{number}/resolve, photos",
        "/inbox/tickets/{number}/resolve, picture",
        "/inbox/residents/{id}/messages, picture",
        "/inbox/report, picture",
        "/inbox/topics/11/photos, photo",
        "/inbox/documents/file, file",
        "/inbox/directory/preview, files",
        "/inbox/setup/address/verification, file",
        "/simulator/pictures, picture"
    })
    void aFireIsAnsweredDuringEightUploads(String route, String field) {
        Curl neighbour = new Curl(program.address());
        neighbour.visit("/simulator");

        List<Curl.Answer> answers = client.atOnce(
                path(route),
                Collections.nCopies(8, with(parts(2, field, picture))),
                () -> says(neighbour, "5号楼1单元着火了", "119"));

        assertThat(answers)
                .extracting(Curl.Answer::status)
                .anyMatch(status -> status < 400)
                .allMatch(status -> status == 429 || (status >= 200 && status < 400));
        assertThat(answers)
                .allMatch(answer -> answer.status() != 429 || answer.body().contains("过一分钟"));
    }

    @Test
    void aFireWithAPhotoIsTakenAmongTwentyUploads() {
        List<List<String>> uploads = new ArrayList<>(Collections.nCopies(20, with(parts(1, "picture", picture))));
        // It arrives last, when the queue is full.
        uploads.add(with(parts(1, "picture", picture), List.of("-F", "text=7号楼1单元着火了", "--limit-rate", "8M")));

        List<Curl.Answer> answers = client.atOnce(path("/r/t/{token}/words"), uploads, () -> {});

        assertThat(answers.get(20).status()).isBetween(200, 399);
        assertThat(client.visit("/inbox?view=all").body()).contains("7号楼1单元");
    }

    @Test
    void aChunkedUploadPastTheLimitIsRefused() throws IOException {
        List<String> thirtyParts = with(parts(30, "picture", file("part", "x".repeat(5_000_000))), CHUNKED);

        Curl.Answer answer = client.visit(path("/r/t/{token}/words"), thirtyParts.toArray(String[]::new));

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.body()).contains("照片太大了");
    }

    @Test
    void theEditorTakesALargeShippedFile() {
        List<String> check = with(List.of("-F", "text=<dialogs/office/faq.yaml"));

        assertThat(client.visit("/inbox/dialogs/faq.yaml/check", check.toArray(String[]::new))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aChunkedRegisterNeverReachesTheDisk() throws IOException {
        List<String> slowly = List.of("--limit-rate", "8M");
        Path register = file("register.csv", "x".repeat(15_000_000));
        List<Path> seen = new ArrayList<>();
        Thread watcher = new Thread(() -> {
            while (!Thread.interrupted()) {
                uploadedFiles().stream().filter(file -> !seen.contains(file)).forEach(seen::add);
            }
        });

        List<Curl.Answer> answers = client.atOnce(
                "/inbox/households/upload", List.of(with(parts(1, "file", register), CHUNKED, slowly)), watcher::start);
        watcher.interrupt();
        await().until(() -> !watcher.isAlive());

        assertThat(answers.get(0).status()).isEqualTo(413);
        assertThat(seen).isEmpty();
    }

    /** It runs last, because the routes that need no field do their work, such as ending a colleague's links. */
    @Test
    @Order(Integer.MAX_VALUE)
    void everyRouteSurvivesLargeBodies() throws IOException {
        String fields = IntStream.range(0, 50_000).mapToObj(each -> each + "=").collect(Collectors.joining("&"));
        String tags = Stream.of("text", "words", "note", "content")
                .map(name -> name + "=" + "<br>".repeat(120_000))
                .collect(Collectors.joining("&"));
        List<List<String>> forms = List.of(
                List.of("--data-binary", "@" + file("fields", fields)),
                List.of("--data-binary", "@" + file("tags", tags)),
                List.of("-F", "text=<" + file("text", "x".repeat(2_200_000)), "-H", "Transfer-Encoding: chunked"));
        List<List<String>> json = Stream.of(
                        file("values", "{\"a\":[" + "{},".repeat(600_000) + "{}]}"),
                        file("words", "{\"description\":\"%s\"}".formatted("<br>".repeat(480_000))))
                .map(body -> List.of("-H", "Content-Type: application/json", "--data-binary", "@" + body))
                .toList();
        List<String> routes = DeclaredRoutes.in(Path.of("target/classes")).stream()
                .filter(route -> route.startsWith("POST "))
                .map(route -> path(route.substring("POST ".length())))
                .toList();

        assertThat(routes).hasSizeGreaterThan(200);
        for (String route :
                Stream.concat(routes.stream(), Stream.of("/login", "/wechat")).toList()) {
            List<List<String>> bodies = route.matches("/(api|sandbox)/.*") ? json : forms;
            assertThat(client.atOnce(
                            route, bodies.stream().map(LargeBodiesIT::with).toList(), () -> {}))
                    .extracting(Curl.Answer::status)
                    .as(route)
                    .allMatch(status -> status >= 200 && status < 500);
        }
    }

    /** Fills a route's variables with the ticket, its links, or the first choice of their pattern. */
    private static String path(String route) {
        return route.replace("/r/w/{token}", "/r/w/" + workLink)
                .replace("{token}", residentLink)
                .replace("{number}", number)
                .replace("{format}", "json")
                .replace("{file}", "lighting.yaml")
                .replace("{action}", "resolve")
                .replaceAll("\\{\\w+:([a-z-]+)[a-z|-]*}", "$1")
                .replaceAll("\\{[^/]*}", "2");
    }

    private static List<String> parts(int count, String field, Path file) {
        return Collections.nCopies(count, List.of("-F", field + "=@" + file)).stream()
                .flatMap(List::stream)
                .toList();
    }

    @SafeVarargs
    private static List<String> with(List<String>... options) {
        List<String> all = new ArrayList<>(credentials);
        for (List<String> some : options) {
            all.addAll(some);
        }
        return all;
    }

    private static void send(String path, String... options) {
        client.visit(path, with(List.of(options)).toArray(String[]::new));
    }

    /** Writes in the simulator, and returns the chat once it has the awaited words. */
    private static String says(Curl phone, String words, String awaited) {
        String csrf = Jsoup.parse(phone.visit("/simulator").body())
                .select("[name=_csrf]")
                .val();
        phone.visit(
                "/simulator/messages",
                "-d",
                "_csrf=%s&text=%s".formatted(csrf, URLEncoder.encode(words, StandardCharsets.UTF_8)));
        return await().until(() -> phone.visit("/simulator/chat").body(), chat -> chat.contains(awaited));
    }

    private static String csrf(String page) {
        return Jsoup.parse(client.visit(page).body()).select("[name=_csrf]").val();
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No " + pattern + " in " + text));
    }

    private static Path file(String name, String content) throws IOException {
        return Files.writeString(FILES.resolve(name), content);
    }

    private static List<Path> uploadedFiles() {
        return Stream.of(TEMPORARY
                        .toFile()
                        .listFiles((folder, name) -> name.matches("(spring-multipart|bandeng-upload).*")))
                .flatMap(folder -> Stream.ofNullable(folder.listFiles()).flatMap(Stream::of))
                .map(file -> file.toPath())
                .toList();
    }
}
