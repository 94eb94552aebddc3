package org.bandeng;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.api.ApiClient;
import org.bandeng.community.StaffMember;
import org.bandeng.data.Sql;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketLinks;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends arbitrary UTF-16 through every entrance, and expects each visible character back. {@code -Dtext.seed} and {@code -Dtext.count}
 * choose other texts.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.FUZZING)
class ArbitraryTextIT {

    private static final String ORDINARY = "请到<A座101>找王师傅，a<b，&amp;，{x}，{text}，$1，%s，\\u0000，𠮷😀";

    /** The low bytes of 谢 and 作 are a quote and a backslash, and that of 一 is NUL. */
    private static final List<String> PIECES =
            List.of("\0", "\ud83d", "\ude00", "\ud83d谢", "\ud83d作", "\ud83d一", "😀", "\"", "'", "\\", "]]>", "},{");

    private static final String KEY = "a-partner-of-the-street";

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final HttpClient http = HttpClient.newHttpClient();
    private TestProgram program;
    private Clerk clerk;
    private ApiClient hotline;

    @BeforeAll
    void start() throws Exception {
        weChat.works();
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.api.rate-limit=100000",
                        "--bandeng.open311.api-keys=" + KEY));
        hotline = ApiClient.as(program, StaffMember.Role.DISPATCHER);
        clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @AfterAll
    void stop() {
        program.close();
    }

    static Stream<String> texts() {
        Random random = new Random(Long.getLong("text.seed", 20_261_228));
        Stream<String> arbitrary = Stream.generate(() -> Stream.generate(() -> random.nextBoolean()
                        ? PIECES.get(random.nextInt(PIECES.size()))
                        : String.valueOf((char) random.nextInt(Character.MAX_VALUE + 1)))
                .limit(12)
                .collect(Collectors.joining("", "起", "止")));
        return Stream.concat(
                Stream.of(ORDINARY, "好\ud83d谢谢", "好\0的呀"), arbitrary.limit(Integer.getInteger("text.count", 10)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void theStoresKeepText(String text) {
        String kept = text.replaceAll("[\\x00\\p{Cs}]", "\ufffd");
        String query = "select unnest(array[$1::text, ($2::text[])[1], ($3::text[])[1], $4::jsonb ->> 0])";
        Object[] values = {text, List.of(text), new String[] {text}, "[\"" + escaped(text) + "\"]"};
        var redis = program.bean(ReactiveStringRedisTemplate.class).opsForValue();

        assertThat(program.bean(Sql.class).query(String.class, query, values).toIterable())
                .containsExactly(kept, kept, kept, kept);
        assertThat(redis.set(text, text).then(redis.get(text)).block()).isEqualTo(kept);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void aChatMessageReachesTheTranscript(String text) throws Exception {
        TestResident resident = TestResident.of(program);
        Ticket ticket = ticketOf(resident);
        String body = resident.text("@@", TestResident.nextMsgId());

        HttpResponse<String> answer = resident.posts(body.replace("@@", text.replace("]]>", "]]]]><![CDATA[>")));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertShows(page("/inbox/residents/" + ticket.resident().value()).text(), inUtf8(text));
    }

    @Test
    void aReportKeepsOrdinaryText() {
        TicketNumber number = TestResident.of(program).reports("5号楼1单元楼道灯坏了，" + ORDINARY);

        assertThat(hotline.get("/tickets/" + number).text("/description")).contains(ORDINARY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a href=\"//x.example\">", "<ａ ｈｒｅｆ=\"//x.example\">", "<[图片]a href=\"//x.example\">"})
    void aReportBecomesNoLink(String tag) {
        TestResident.of(program).says("楼道灯坏了" + tag + "领红包");

        assertThat(program.value("select inputs from dialog_turn order by id desc limit 1"))
                .asString()
                .contains("\"text\":\"楼道灯坏了领红包\"");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void aClerksReplyReachesTheResident(String text) throws Exception {
        TestResident resident = TestResident.of(program);
        String path = "/inbox/residents/" + ticketOf(resident).resident().value();

        clerk.upload(page(path), path + "/messages", "picture", Map.of("text", "答复" + text), Map.of());

        assertShows(
                weChat.awaitPush(resident.openId(), "答复").at("/text/content").asString(), inUtf8(text));
        assertShows(page(path).select("#thread").text(), inUtf8(text));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void aResidentsFormReachesTheTicket(String text) throws Exception {
        Ticket ticket = ticketOf(TestResident.of(program));
        String path = pathOf(ticket);

        HttpResponse<String> answer =
                clerk.upload(page(path), path + "/words", "picture", Map.of("text", text), Map.of());

        assertThat(answer.statusCode()).isEqualTo(303);
        assertShows(page("/inbox/tickets/" + ticket.number()).text(), inUtf8(text));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void anApiCommentReachesTheResident(String text) throws Exception {
        TestResident resident = TestResident.of(program);
        Ticket ticket = ticketOf(resident);
        String path = "/tickets/" + ticket.number();

        ApiClient.Answer answer =
                hotline.post(path + "/comments", "{'toResidents':true,'text':'答复" + escaped(text) + "'}");

        assertThat(answer.status()).isEqualTo(200);
        assertShows(String.join("", hotline.get(path + "/events").body().findValuesAsString("note")), text);
        assertShows(
                weChat.awaitPush(resident.openId(), "答复").at("/text/content").asString(), text);
        assertShows(page(pathOf(ticket)).text(), text);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void anApiTicketReachesTheExport(String text) throws Exception {
        String path = hotline.opens("facilities", "7号楼", escaped("接口" + text));

        assertShows(hotline.get(path).text("/description"), text);
        assertShows(clerk.get("/inbox/tickets.csv").body(), "接口" + text.replace("\"", "\"\""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void anApiPlaceIsKept(String text) {
        assertShows(
                hotline.get(hotline.opens("facilities", escaped(text), "坏了")).text("/place"), text);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void open311StoresAndQuotesText(String text) throws Exception {
        String number = open311("facilities", text).at("/0/service_request_id").asString();

        assertShows(hotline.get("/tickets/" + number).text("/description"), text);
        assertShows(open311(text, "").at("/0/description").asString(), text);
    }

    /** HTML can write any code unit. An import composes accents, so that equal names compare equal. */
    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void anImportedNameIsStored(String text) throws Exception {
        String cell = text.codePoints().mapToObj("&#%d;"::formatted).collect(Collectors.joining());
        String file = "<html><table><tr><td>compound<td>building<td>unit<td>spot<td>aliases<td>office"
                + "<tr><td>梦园<td><td><td><td><td>" + cell + "</table></html>";

        HttpResponse<String> preview = clerk.upload(
                page("/inbox/directory"), "/inbox/directory/preview", "files", Map.of("places.html", file));
        clerk.submit(Jsoup.parse(preview.body()), "/inbox/directory", Map.of());

        assertShows(
                clerk.get("/inbox/directory/places.csv").body(),
                Normalizer.normalize(text, Normalizer.Form.NFC).replace("\"", "\"\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "长"})
    void theQueueCutsNoEmojiInHalf(String shift) throws Exception {
        TestResident resident = TestResident.of(program);
        resident.says("人工");
        resident.says("你看" + shift + "🌧".repeat(100));

        assertThat(page("/inbox").text()).containsPattern("你看" + shift + "🌧+…");
    }

    private Ticket ticketOf(TestResident resident) {
        resident.says("你好");
        TicketNumber number = Staff.wangFang(program).registersFor(resident.openId(), "facilities", "3号楼2单元", "门坏了");
        return program.bean(TicketRepository.class).byNumber(number).block();
    }

    private String pathOf(Ticket ticket) {
        return URI.create(program.bean(TicketLinks.class).pageOf(ticket).orElseThrow())
                .getPath();
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }

    private JsonNode open311(String service, String description) throws Exception {
        String form = "api_key=%s&address_string=%s&service_code=%s&description=%s"
                .formatted(KEY, URLEncoder.encode("7号楼", UTF_8), percentEncoded(service), percentEncoded(description));
        HttpRequest request = HttpRequest.newBuilder(URI.create(program.address() + "/open311/v2/requests.json"))
                .header("Content-Type", "application/x-www-form-urlencoded;charset=CESU-8")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        return JsonMapper.shared()
                .readTree(
                        http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }

    /** Unlike UTF-8, CESU-8 can carry half a character. Java reads that, but does not write it. */
    private static String percentEncoded(String text) {
        return text.chars()
                .mapToObj(unit -> unit < 0x800
                        ? URLEncoder.encode(Character.toString(unit), UTF_8)
                        : "%%%X%%%X%%%X"
                                .formatted(0xE0 | (unit >> 12), 0x80 | ((unit >> 6) & 0x3F), 0x80 | (unit & 0x3F)))
                .collect(Collectors.joining());
    }

    private static String escaped(String text) {
        return text.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
    }

    /** A client that sends UTF-8 writes a question mark for half a character. */
    private static String inUtf8(String text) {
        return new String(text.getBytes(UTF_8), UTF_8);
    }

    private static void assertShows(String shown, String text) {
        assertThat(visible(shown)).as(escaped(text)).contains(visible(text));
    }

    private static String visible(String text) {
        return text.replaceAll("[\\p{C}\\p{Z}\\ufffd]", "");
    }
}
