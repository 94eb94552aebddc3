package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.codec.multipart.FormFieldPart;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;

class UploadExchangeTest {

    @Test
    void wordsArriveWithoutATemporaryFolder(@TempDir Path disk) {
        String form = "--x\r\nContent-Disposition: form-data; name=\"text\"\r\n\r\n着火了\r\n--x--\r\n";
        MockServerHttpRequest request = MockServerHttpRequest.post("/r/report")
                .header("Content-Type", "multipart/form-data; boundary=x")
                .contentLength(form.getBytes(StandardCharsets.UTF_8).length)
                .body(form);

        UploadExchange upload = UploadExchange.open(
                        MockServerWebExchange.from(request),
                        UploadLimits.of(request).orElseThrow(),
                        disk.resolve("missing"))
                .block();

        assertThat(upload.hasFile().block()).isFalse();
        assertThat(upload.fields()).extracting(FormFieldPart::value).containsExactly("着火了");
        upload.deleteFiles().block();
    }
}
