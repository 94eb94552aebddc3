package org.bandeng.knowledge.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;

/**
 * Reads a PDF or .doc file in a JVM of its own. The libraries limit neither their memory nor their time, and a small file can unpack
 * to gigabytes, which would end the server (docs/adr/0060-pdf-in-a-process.md).
 */
public final class ReaderProcess {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    /** The exit status after which the output is the code of a refusal. */
    private static final int REFUSED = 2;

    private static final List<String> OPTIONS = List.of(
            "-Xmx96m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xlog:disable",
            "-Djava.awt.headless=true",
            "-Dorg.apache.commons.logging.LogFactory=org.apache.commons.logging.impl.LogFactoryImpl",
            "-Dorg.apache.commons.logging.Log=org.apache.commons.logging.impl.NoOpLog");

    private ReaderProcess() {}

    /** Reads the file from standard input and prints a line for each warning, an empty line and the text. */
    public static void main(String[] args) throws IOException {
        PrintStream out = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        try {
            byte[] file = System.in.readAllBytes();
            DocumentText read = DocumentReader.isOle(file) ? DocFile.of(file) : PdfFile.of(file);
            read.warnings().forEach(each -> out.print(each.code() + " " + each.page() + " " + each.words() + "\n"));
            out.print("\n" + read.text());
            out.flush();
        } catch (ValidationException refused) {
            out.print(refused.code());
            out.flush();
            System.exit(REFUSED);
        }
    }

    static DocumentText read(byte[] file) {
        Process process = start();
        var _ = process.onExit()
                .orTimeout(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(late -> process.destroyForcibly());
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(file);
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            int status = process.onExit().join().exitValue();
            DocumentReader.require(status == 0, status == REFUSED ? output : "document-too-complex");
            return parse(output.lines().toList());
        } catch (IOException ended) {
            throw new ValidationException("document-too-complex", "file");
        } finally {
            process.destroyForcibly();
        }
    }

    private static DocumentText parse(List<String> output) {
        int empty = output.indexOf("");
        return new DocumentText(
                String.join("\n", output.subList(empty + 1, output.size())),
                output.subList(0, empty).stream()
                        .map(line -> line.split(" ", 3))
                        .map(parts -> new Warning(parts[0], Integer.parseInt(parts[1]), parts[2]))
                        .toList());
    }

    private static Process start() {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(OPTIONS);
        builder.command().add(ReaderProcess.class.getName());
        // It needs none of the server's secrets and options. Windows starts no program without its SystemRoot.
        builder.environment().keySet().removeIf(name -> !name.matches("(?i)SystemRoot|LANG|LC_.*"));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("The process that reads documents cannot be started", e);
        }
    }
}
