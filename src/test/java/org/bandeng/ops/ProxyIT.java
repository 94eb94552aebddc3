package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.support.Clerk;
import org.bandeng.support.Curl;
import org.bandeng.support.Nginx;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The program behind a real nginx with the shipped configuration. */
@Tag(Tags.PROXY)
class ProxyIT {

    /** The menu, tabs, tiles and buttons that lead to a page. */
    private static final String NAVIGATION = "nav a, #help, .top-me a, #palette-pages a, .settings a, a.btn";

    private final TestProgram program = TestEnvironment.program();

    private Nginx nginx;
    private Clerk admin;
    private HttpResponse<String> login;

    @BeforeEach
    void logIn() throws Exception {
        TestEnvironment.weChat().works();
        nginx = new Nginx(program);
        admin = new Clerk(program, nginx);
        login = admin.logIn("admin", Staff.PASSWORD);
    }

    @AfterEach
    void stop() {
        nginx.close();
    }

    @Test
    void theLoginStaysOnHttps() {
        assertThat(login.uri().resolve(login.headers().firstValue("location").orElseThrow()))
                .hasToString(nginx.address() + "/inbox");
        assertThat(login.headers().allValues("set-cookie")).isNotEmpty().allMatch(cookie -> cookie.contains("Secure"));
    }

    @Test
    void theWebhookAnswers() throws Exception {
        TestResident resident = TestResident.of(program);
        HttpRequest report = HttpRequest.newBuilder(URI.create(nginx.address() + resident.path()))
                .POST(HttpRequest.BodyPublishers.ofString(resident.text("3号楼2单元楼道灯坏了", TestResident.nextMsgId())))
                .build();

        HttpResponse<String> answer = HttpClient.newBuilder()
                .sslContext(nginx.trust())
                .build()
                .send(report, HttpResponse.BodyHandlers.ofString());

        assertThat(TestResident.textOf(answer.body())).contains("登记好了");
    }

    @Test
    void everyPageOfTheNavigationOpens() throws Exception {
        List<String> pages = new ArrayList<>(List.of("/inbox"));
        for (int i = 0; i < pages.size(); i++) {
            page(pages.get(i)).select(NAVIGATION).stream()
                    .map(link -> link.attr("href").replaceFirst("[?#].*", ""))
                    .filter(path -> path.matches("/inbox[a-z/-]*") && !pages.contains(path))
                    .forEach(pages::add);
        }

        assertThat(pages).contains("/inbox/households", "/inbox/visits", "/inbox/manual", "/inbox/setup/facts");
    }

    /** nginx would keep a body of more than 16 kB in a file, and warn of it. */
    @Test
    void aRegisterIsImportedWithoutATemporaryFile() throws Exception {
        String register = IntStream.rangeClosed(1, 400)
                .mapToObj(
                        row -> "幸福里%d号楼%d单元%d01,李桂兰,138%08d\n".formatted(row % 12 + 1, row % 4 + 1, row / 12 + 1, row))
                .collect(Collectors.joining("", "住址,姓名,电话\n", ""));

        HttpResponse<String> preview =
                admin.upload(page("/inbox/households"), "/inbox/households/upload", "file", Map.of("住户.csv", register));

        assertThat(admin.fillIn(Jsoup.parse(preview.body()), "/inbox/households/import", "partial=true"))
                .contains("flats=400");
        assertThat(nginx.console()).doesNotContain("client request body is buffered");
    }

    @Test
    void anUploadPastTheLimitIsRefusedInWords() throws Exception {
        Path large = Files.write(TestEnvironment.temporary().resolve("large.jpg"), new byte[23_000_000]);

        Curl.Answer answer = new Curl(nginx.address()).visit("/r/t/link/words", "-k", "-F", "picture=@" + large);

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.body()).contains("照片或者文件太大了");
    }

    @Test
    void theLiveStreamIsNotBuffered() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        AutoCloseable stream = admin.listen("/inbox/live", lines::add);
        try (stream) {
            await("the heartbeat").until(() -> !lines.isEmpty());

            TestResident.of(program).reports("5号楼1单元电梯总是抖");

            await("the change").until(() -> lines.contains("event:changed"));
        }
    }

    @Test
    void theMetricsAreHidden() throws Exception {
        assertThat(admin.get("/actuator/prometheus").statusCode()).isEqualTo(404);
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> answer = admin.get(path);
        assertThat(answer.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(answer.body());
    }
}
