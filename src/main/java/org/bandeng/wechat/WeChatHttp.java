package org.bandeng.wechat;

import io.netty.channel.ChannelOption;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.bandeng.data.WellFormedText;
import org.bandeng.media.MediaSource;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The low-level HTTP client for WeChat. It manages no token, checks every response and keeps secrets out of error messages. */
@Component
class WeChatHttp {

    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private final WeChatAccount account;
    private final WebClient client;
    private final JsonMapper json;
    private final Duration timeout;

    WeChatHttp(
            WeChatAccount account,
            WeChatProperties properties,
            WebClient.Builder builder,
            ReactorResourceFactory netty,
            JsonMapper json) {
        this.account = account;
        this.json = json;
        this.timeout = properties.callTimeout();
        ReactorClientHttpConnector connector = new ReactorClientHttpConnector(
                netty,
                http -> http.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                        .responseTimeout(timeout)
                        // Reactor Netty would otherwise retry after a broken connection, and the resident would get the
                        // message
                        // twice.
                        .disableRetry(true));
        this.client = builder.clone()
                .clientConnector(connector)
                .codecs(codecs -> codecs.defaultCodecs().maxInMemorySize(MediaSource.MAX_BYTES))
                .build();
    }

    /** Posts JSON and returns the response. Fails with {@link WeChatException} unless the errcode is 0. */
    Mono<JsonNode> post(String path, String token, Object body) {
        return post(uri(path, token, Map.of()), path, body);
    }

    /** Posts to an address that need not be that of the present account. */
    Mono<JsonNode> post(URI uri, String path, Object body) {
        return client.post()
                .uri(uri)
                .contentType(MediaType.APPLICATION_JSON)
                // Real UTF-8: WeChat refuses menus with escaped characters (40033).
                .bodyValue(WellFormedText.of(json.writeValueAsString(body)))
                .exchangeToMono(response -> response.toEntity(String.class))
                .timeout(timeout)
                .map(answer -> parseResponse(path, answer));
    }

    /** Gets JSON and checks the response as {@link #post} does. */
    Mono<JsonNode> get(String path, String token, Map<String, String> query) {
        return client.get()
                .uri(uri(path, token, query))
                .exchangeToMono(response -> response.toEntity(String.class))
                .timeout(timeout)
                .map(answer -> parseResponse(path, answer));
    }

    /** Posts a file as the part {@code media}, under our own file name. Checks the response as {@link #post} does. */
    Mono<JsonNode> upload(String path, String token, String type, String fileName, byte[] bytes) {
        // Spring would stream the parts in chunks, which a server that expects a Content-Length cannot read.
        String boundary = UUID.randomUUID().toString();
        String head = String.join(
                "\r\n",
                "--" + boundary,
                "Content-Disposition: form-data; name=\"media\"; filename=\"" + fileName + "\"",
                "Content-Type: application/octet-stream",
                "Content-Length: " + bytes.length,
                "\r\n");
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(head.getBytes(StandardCharsets.UTF_8));
        body.writeBytes(bytes);
        body.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.UTF_8));
        return client.post()
                .uri(uri(path, token, Map.of("type", type)))
                .contentType(new MediaType(MediaType.MULTIPART_FORM_DATA, Map.of("boundary", boundary)))
                .bodyValue(body.toByteArray())
                .exchangeToMono(response -> response.toEntity(String.class))
                .timeout(timeout.multipliedBy(4))
                .map(answer -> parseResponse(path, answer));
    }

    /**
     * Downloads bytes. WeChat reports errors as JSON with HTTP 200, which becomes a {@link WeChatException}. For videos it
     * returns a URL, which is followed.
     */
    Mono<byte[]> download(String path, String token, Map<String, String> query) {
        return bytes(uri(path, token, query), path).flatMap(body -> {
            if (body.length == 0 || body[0] != '{') {
                return Mono.just(body);
            }
            String text = new String(body, StandardCharsets.UTF_8);
            String video = parseResponse(path, ResponseEntity.ok(text))
                    .path("video_url")
                    .asString("");
            return video.isEmpty()
                    ? Mono.error(new WeChatException(path, 200, WeChatException.NO_ERRCODE, "no bytes but a document"))
                    : bytes(URI.create(video), "video_url");
        });
    }

    private Mono<byte[]> bytes(URI uri, String path) {
        return client.get()
                .uri(uri)
                .exchangeToMono(response -> response.toEntity(byte[].class))
                .timeout(timeout.multipliedBy(4))
                .map(answer -> {
                    byte[] body = answer.getBody() == null ? new byte[0] : answer.getBody();
                    if (!answer.getStatusCode().is2xxSuccessful() || body.length == 0) {
                        throw new WeChatException(
                                path, answer.getStatusCode().value(), WeChatException.NO_ERRCODE, "no bytes");
                    }
                    return body;
                });
    }

    private JsonNode parseResponse(String path, ResponseEntity<String> answer) {
        int status = answer.getStatusCode().value();
        if (!answer.getStatusCode().is2xxSuccessful()) {
            throw new WeChatException(path, status, WeChatException.NO_ERRCODE, "not what was asked for");
        }
        try {
            JsonNode node = json.readTree(answer.getBody() == null ? "" : answer.getBody());
            if (!node.isObject()) {
                throw new WeChatException(path, status, WeChatException.NO_ERRCODE, "no JSON object");
            }
            int errcode = node.path("errcode").asInt(0);
            if (errcode != 0) {
                throw new WeChatException(
                        path, status, errcode, node.path("errmsg").asString(""));
            }
            return node;
        } catch (JacksonException e) {
            throw new WeChatException(path, status, WeChatException.NO_ERRCODE, "no JSON");
        }
    }

    private URI uri(String path, String token, Map<String, String> query) {
        UriComponentsBuilder uri = UriComponentsBuilder.fromUri(
                        account.credentials().apiBaseUrl().get())
                .path(path);
        Map<String, Object> values = new LinkedHashMap<>(query);
        if (!token.isEmpty()) {
            values.put("access_token", token);
        }
        values.keySet().forEach(name -> uri.queryParam(name, "{" + name + "}"));
        return uri.encode().buildAndExpand(values).toUri();
    }
}
