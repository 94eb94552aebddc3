package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.bandeng.support.Patience;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unauthorized and oversized uploads are refused before they are read. */
@Tag(Tags.SLOW)
class UploadFilterIT {

    private final TestProgram program = TestEnvironment.program();

    @ParameterizedTest
    @CsvSource({
        "/r/t/nonsense/words,   1000,        404",
        "/r/t/nonsense/words,   99000000000, 413",
        "/r/report,             1000,        404",
        "/inbox/directory,      1000,        302",
        "/login,                1000,        404",
        "/wechat,               99000000000, 413"
    })
    void anUploadIsRefusedBeforeItsBodyIsRead(String path, long length, int status) throws IOException {
        try (Socket socket = new Socket("localhost", program.port())) {
            socket.setSoTimeout((int) Patience.LIMIT.toMillis());
            socket.getOutputStream().write("""
                            POST %s HTTP/1.1\r
                            Host: localhost\r
                            Content-Type: multipart/form-data; boundary=x\r
                            Content-Length: %d\r
                            \r
                            --x\r
                            """.formatted(path, length).getBytes(StandardCharsets.US_ASCII));
            BufferedReader answer =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));

            assertThat(answer.readLine()).startsWith("HTTP/1.1 " + status);
            if (status == 413) {
                // The lines end only when the server closes the connection.
                assertThat(answer.lines()).anyMatch("connection: close"::equalsIgnoreCase);
            }
        }
    }

    /** The body is larger than the buffers of both sockets, so it cannot be written to a connection that was reset. */
    @ParameterizedTest
    @ValueSource(strings = {"/wechat", "/r/report"})
    void aClientThatIsStillSendingReadsTheRefusal(String path) throws IOException {
        byte[] body = new byte[24_000_000];
        try (Socket socket = new Socket("localhost", program.port())) {
            socket.setSoTimeout((int) Patience.LIMIT.toMillis());
            socket.getOutputStream().write("""
                            POST %s HTTP/1.1\r
                            Host: localhost\r
                            Content-Type: multipart/form-data; boundary=x\r
                            Content-Length: %d\r
                            \r
                            """.formatted(path, body.length).getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(body);

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 413");
        }
    }
}
