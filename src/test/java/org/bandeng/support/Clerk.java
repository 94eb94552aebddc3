package org.bandeng.support;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.publishing.DialogPublisher;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.jsoup.select.Elements;

/** An HTTP client with a session that fetches pages and submits forms. */
public final class Clerk {

    private final TestProgram program;
    private final String address;
    private final HttpClient http;

    public Clerk(TestProgram program) {
        this(program, program.address(), HttpClient.newBuilder());
    }

    /** Reaches the program through a proxy. */
    public Clerk(TestProgram program, Nginx proxy) throws Exception {
        this(program, proxy.address(), HttpClient.newBuilder().sslContext(proxy.trust()));
    }

    private Clerk(TestProgram program, String address, HttpClient.Builder client) {
        this.program = program;
        this.address = address;
        this.http = client.cookieHandler(new CookieManager()).build();
    }

    public HttpResponse<String> logIn(String username, String password) throws Exception {
        Document page = Jsoup.parse(get("/login").body());
        return submit(page, "/login", Map.of("username", username, "password", password));
    }

    /** Sends a form of a page as a browser would: with its hidden fields. */
    public HttpResponse<String> submit(Document page, String action, Map<String, String> typed) throws Exception {
        Element form = page.selectFirst("form[action='%s'][method=post]".formatted(action));
        Map<String, String> fields = form.select("input[type=hidden]").stream()
                .collect(Collectors.toMap(field -> field.attr("name"), field -> field.attr("value")));
        fields.putAll(typed);
        return post(action, fields);
    }

    /**
     * Fills in the form that offers all these fields and sends it with its defaults. Returns where the answer leads.
     *
     * @param typed NAME=VALUE
     */
    public String fillIn(Document page, String action, String... typed) throws Exception {
        List<String[]> fields = Stream.of(typed).map(each -> each.split("=", 2)).toList();
        FormElement form = page.select("form[action='%s']".formatted(action)).forms().stream()
                .filter(each -> fields.stream().allMatch(field -> offers(each, field[0], field[1])))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No form " + action + " offers " + List.of(typed)));
        Stream<String[]> defaults = form.formData().stream()
                .filter(each -> form.select("button[name=%1$s], [type=file][name=%1$s]".formatted(each.key()))
                                .isEmpty()
                        && fields.stream().noneMatch(field -> field[0].equals(each.key())))
                .map(each -> new String[] {each.key(), each.value()});
        HttpResponse<String> answer = postForm(
                action,
                Stream.concat(defaults, fields.stream())
                        .map(field -> field[0] + "=" + URLEncoder.encode(field[1], StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&")));
        return answer.headers()
                .firstValue("location")
                .orElseThrow(() -> new AssertionError(action + " answers " + answer.statusCode()));
    }

    private static boolean offers(Element form, String name, String value) {
        return form.select("[name=%1$s], .picker[data-name=%1$s]".formatted(name)).stream()
                .anyMatch(field -> field.is("select")
                        ? field.children().stream()
                                .anyMatch(option -> option.val().equals(value)
                                        || option.text().equals(value))
                        : !field.is("[type=hidden], [type=radio], [type=checkbox][value], button")
                                || field.val().equals(value));
    }

    /** Returns the options that a field's picker shows for a text. Each has a {@code data} element with an id and a name. */
    public Elements offered(Element page, String field, String text) throws Exception {
        Element picker = page.expectFirst(".picker:has([name=%1$s]), .picker[data-name=%1$s]".formatted(field));
        String address = picker.attr("data-source") + "&text=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
        return Jsoup.parse(get(address).body()).select("[role=option]");
    }

    /** Withdraws all staff corrections, because other tests share the application. */
    public void withdrawsCorrections() throws Exception {
        Document corrections = Jsoup.parse(get("/inbox/corrections").body());
        for (Element form : corrections.select("form[action$=/withdraw]")) {
            submit(corrections, form.attr("action"), Map.of());
        }
        program.bean(DialogPublisher.class).learn().block();
    }

    /** Sends files with a form of a page, as a browser would. */
    public HttpResponse<String> upload(Document page, String action, String field, Map<String, String> files)
            throws Exception {
        String boundary = "----bandeng" + System.nanoTime();
        StringBuilder body = new StringBuilder();
        page.selectFirst("form[action='%s']".formatted(action))
                .select("input[type=hidden]")
                .forEach(hidden -> body.append("--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                        .formatted(boundary, hidden.attr("name"), hidden.attr("value"))));
        files.forEach((name, text) -> body.append(
                "--%s\r\nContent-Disposition: form-data; name=\"%s\"; filename=\"%s\"\r\nContent-Type: text/csv\r\n\r\n%s\r\n"
                        .formatted(boundary, field, name, text)));
        body.append("--").append(boundary).append("--\r\n");
        return send(HttpRequest.newBuilder(URI.create(address + action))
                .header("Content-Type", "multipart/form-data; boundary=" + boundary)
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build());
    }

    /** Sends a form with files and the fields that are typed. */
    public HttpResponse<String> upload(
            Document page, String action, String field, Map<String, String> typed, Map<String, byte[]> files)
            throws Exception {
        String boundary = "----bandeng" + System.nanoTime();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Map<String, String> fields = new LinkedHashMap<>();
        page.selectFirst("form[action='%s']".formatted(action))
                .select("input[type=hidden]")
                .forEach(hidden -> fields.put(hidden.attr("name"), hidden.attr("value")));
        fields.putAll(typed);
        for (Map.Entry<String, String> each : fields.entrySet()) {
            body.write("--%s\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                    .formatted(boundary, each.getKey(), each.getValue())
                    .getBytes(StandardCharsets.UTF_8));
        }
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            body.write("--%s\r\nContent-Disposition: form-data; name=\"%s\"; filename=\"%s\"\r\n\r\n"
                    .formatted(boundary, field, file.getKey())
                    .getBytes(StandardCharsets.UTF_8));
            body.write(file.getValue());
            body.write("\r\n".getBytes(StandardCharsets.UTF_8));
        }
        body.write("--%s--\r\n".formatted(boundary).getBytes(StandardCharsets.UTF_8));
        return send(HttpRequest.newBuilder(URI.create(address + action))
                .header("Content-Type", "multipart/form-data; boundary=" + boundary)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build());
    }

    public HttpResponse<String> get(String path) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Accept", "text/html, */*;q=0.5")
                .build());
    }

    /** The bytes of a file. */
    public byte[] download(String path) throws Exception {
        return http.send(
                        HttpRequest.newBuilder(URI.create(address + path)).build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }

    /** Starts a download. It goes on only as fast as the caller reads. */
    public InputStream open(String path) throws Exception {
        return http.send(
                        HttpRequest.newBuilder(URI.create(address + path)).build(),
                        HttpResponse.BodyHandlers.ofInputStream())
                .body();
    }

    /** Posts an encoded form body, in which field names may repeat. */
    public HttpResponse<String> postForm(String path, String body) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Accept", "text/html, */*;q=0.5")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    public HttpResponse<String> post(String path, Map<String, String> fields) throws Exception {
        String body = fields.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    /** Listens to a stream of events, a line at a time, until it is closed. */
    public AutoCloseable listen(String path, Consumer<String> line) {
        CompletableFuture<HttpResponse<Void>> stream = http.sendAsync(
                HttpRequest.newBuilder(URI.create(address + path))
                        .header("Accept", "text/event-stream")
                        .build(),
                HttpResponse.BodyHandlers.fromLineSubscriber(new Lines(line)));
        return () -> stream.cancel(true);
    }

    private record Lines(Consumer<String> line) implements Flow.Subscriber<String> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String item) {
            line.accept(item);
        }

        @Override
        public void onError(Throwable problem) {}

        @Override
        public void onComplete() {}
    }

    private HttpResponse<String> send(HttpRequest request) throws Exception {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        RawMessageKeys.assertNoneIn(response.body());
        return response;
    }
}
