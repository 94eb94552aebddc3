package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A client with cookies. Unlike Java's own, it reads an answer that comes while it is still sending, as a browser does. */
public final class Curl {

    private final String address;
    private final Path cookies = TestEnvironment.temporary().resolve("cookies");

    public Curl(String address) {
        this.address = address;
    }

    /** The status is 0 if there was no answer. */
    public record Answer(int status, String body) {}

    /** Makes a request, and keeps the cookies of its answer. */
    public Answer visit(String path, String... options) {
        return finish(start(
                path,
                Stream.concat(Stream.of("-c", cookies.toString()), Stream.of(options))
                        .toList()));
    }

    /** Makes a request with each list of options, all at once, and does something else meanwhile. */
    public List<Answer> atOnce(String path, List<List<String>> requests, Runnable meanwhile) {
        List<Process> running =
                requests.stream().map(options -> start(path, options)).toList();
        meanwhile.run();
        return running.stream().map(Curl::finish).toList();
    }

    private Process start(String path, List<String> options) {
        List<String> command =
                new ArrayList<>(List.of("curl", "-s", "--noproxy", "*", "-H", "Expect:", "-w", "%{http_code}"));
        command.addAll(List.of(
                "-H", "Accept: text/html, */*;q=0.5", "-H", "Accept-Language: zh-CN", "-b", cookies.toString()));
        command.addAll(List.of("-m", String.valueOf(Patience.LIMIT.toSeconds())));
        command.addAll(options);
        command.add(address + path);
        try {
            return new ProcessBuilder(command).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Answer finish(Process curl) {
        try {
            String output = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = output.length() - 3;
            return new Answer(Integer.parseInt(output.substring(status)), output.substring(0, status));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
