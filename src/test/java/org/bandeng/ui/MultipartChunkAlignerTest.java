package org.bandeng.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bandeng.support.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.NettyDataBufferFactory;
import org.springframework.http.codec.multipart.DefaultPartHttpMessageReader;
import org.springframework.http.codec.multipart.Part;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import reactor.core.publisher.Flux;

class MultipartChunkAlignerTest {

    private static final NettyDataBufferFactory BUFFERS = new NettyDataBufferFactory(UnpooledByteBufAllocator.DEFAULT);
    private static final String FORM = """
            ------part
            Content-Disposition: form-data; name="note"

            修好了
            ------part
            Content-Disposition: form-data; name="empty"


            ------part
            Content-Disposition: form-data; name="file"; filename="list.txt"

            %s
            ------part--""".replace("\n", "\r\n");

    @ParameterizedTest
    @ValueSource(strings = {"a photo", "", "-", "a---", "a\r", "\r\n\r\n", "a\r\n------par\r\n--"})
    void anUploadSurvivesEveryChunkSize(String file) {
        for (String lastLineEnd : List.of("", "\r\n")) {
            byte[] form = (FORM.formatted(file) + lastLineEnd).getBytes(UTF_8);

            assertThat(IntStream.rangeClosed(1, form.length))
                    .allSatisfy(size -> assertThat(read(form, size, new MultipartChunkAligner()))
                            .containsExactly("修好了", "", file));
        }
    }

    @Test
    void springAloneStillFails() {
        assertThatThrownBy(
                        () -> read(FORM.getBytes(UTF_8), FORM.indexOf('\n'), handler -> handler),
                        "Spring's parser is fixed, so delete MultipartChunkAligner")
                .hasMessageContaining("-1");
    }

    private static List<String> read(byte[] form, int chunkSize, HttpHandlerDecoratorFactory decorator) {
        List<String> parts = new ArrayList<>();
        HttpHandler reader = (request, response) -> new DefaultPartHttpMessageReader()
                .read(ResolvableType.forClass(Part.class), request, Map.of())
                .concatMap(part -> DataBufferUtils.join(part.content()))
                .doOnNext(content -> parts.add(content.toString(UTF_8)))
                .then();
        MockServerHttpRequest upload = MockServerHttpRequest.post("/")
                .header("Content-Type", "multipart/form-data; boundary=----part")
                .body(Flux.fromStream(IntStream.iterate(0, at -> at < form.length, at -> at + chunkSize)
                        .mapToObj(at -> Arrays.copyOfRange(form, at, Math.min(at + chunkSize, form.length)))
                        .map(BUFFERS::wrap)));
        decorator.apply(reader).handle(upload, new MockServerHttpResponse()).block(Patience.LIMIT);
        return parts;
    }
}
