package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class UploadFilterTest {

    private static final String FILE_BEGINS =
            "--x\r\nContent-Disposition: form-data; name=\"picture\"; filename=\"a.jpg\"\r\n\r\n";
    private static final String FILE_ENDS = "\r\n--x--\r\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /r/valid | multipart/form-data; boundary=x | 200
            /r/valid | multipart/form-data | 400
            /r/guessed | multipart/form-data | 404
            /other/valid | multipart/form-data | 404
            /login | MULTIPART/Form-Data; boundary=x | 404
            /login | multipart/* | 404
            /r/guessed | multipart/mixed | 404
            /inbox/directory | multipart/form-data | 302
            /login | application/x-www-form-urlencoded | 200
            """)
    void anAnonymousUploadNeedsAPermission(String path, String type, int status) {
        assertThat(statusOf(MockServerHttpRequest.post(path)
                        .header("Content-Type", type)
                        .body(FILE_BEGINS + "photo" + FILE_ENDS)))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            21 | 20 | 200
            22 | 0 | 413
            1 | 21 | 413
            """)
    void limitsBothDeclaredAndActualMegabytes(long declared, int sent, int status) {
        byte[] megabyte = new byte[1024 * 1024];
        MockServerHttpRequest upload = MockServerHttpRequest.post("/r/valid")
                .header("Content-Type", "multipart/form-data; boundary=x")
                .contentLength(declared * megabyte.length)
                .body(Flux.just(FILE_BEGINS.getBytes(StandardCharsets.UTF_8))
                        .concatWith(Flux.range(0, sent).map(each -> megabyte))
                        .concatWithValues(FILE_ENDS.getBytes(StandardCharsets.UTF_8))
                        .map(DefaultDataBufferFactory.sharedInstance::wrap));
        assertThat(statusOf(upload)).isEqualTo(status);
    }

    private static int statusOf(MockServerHttpRequest request) {
        ServerWebExchange exchange = MockServerWebExchange.from(request);
        try {
            new UploadFilter(List.of(new ValidLink()), words -> Mono.just(false))
                    .filter(exchange, passed -> {
                        passed.getResponse().setRawStatusCode(200);
                        return passed.getMultipartData().then();
                    })
                    .block();
            return exchange.getResponse().getStatusCode().value();
        } catch (ResponseStatusException e) {
            return e.getStatusCode().value();
        }
    }

    private static final class ValidLink implements UploadPermission {
        @Override
        public String pathPrefix() {
            return "/r/";
        }

        @Override
        public Mono<Boolean> isAllowed(ServerWebExchange exchange) {
            return Mono.just(exchange.getRequest().getPath().value().endsWith("/valid"));
        }
    }
}
