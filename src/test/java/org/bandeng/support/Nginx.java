package org.bandeng.support;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The installed nginx with {@code docker/nginx.conf}. Only the file's ports, paths and host name are replaced. */
public final class Nginx implements AutoCloseable {

    /** What the distribution's own file would say, without the folders that only root may write. */
    private static final String MAIN = """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr warn;
            events {}
            http {
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              access_log off;
              include site.conf;
            }
            """;

    private final Path folder = TestEnvironment.temporary();
    private final int port = freePort();
    private final Process process;

    public Nginx(TestProgram program) throws IOException, InterruptedException {
        signCertificate();
        Files.writeString(folder.resolve("nginx.conf"), MAIN);
        Files.writeString(
                folder.resolve("site.conf"),
                Files.readString(Path.of("docker/nginx.conf"))
                        .replaceAll("listen \\[::].*", "")
                        .replace("listen 443", "listen 127.0.0.1:" + port)
                        .replace("listen 80", "listen 127.0.0.1:" + freePort())
                        .replace("127.0.0.1:8080", "127.0.0.1:" + program.port())
                        .replace("/etc/letsencrypt/live/bench.example.org", folder.toString())
                        .replace("/var/log/nginx", folder.toString())
                        .replace("bench.example.org", "localhost"));
        process = start(SystemProgram.find("nginx").toString(), "-p", folder.toString(), "-c", "nginx.conf");
        // It writes this file when it listens.
        await("nginx").until(() -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive());
        if (!process.isAlive()) {
            throw new IllegalStateException("nginx did not start: " + console());
        }
    }

    private void signCertificate() throws IOException, InterruptedException {
        String arguments = "req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=localhost"
                + " -addext subjectAltName=DNS:localhost -keyout privkey.pem -out fullchain.pem";
        if (start(("openssl " + arguments).split(" ")).waitFor() != 0) {
            throw new IllegalStateException("openssl made no certificate: " + console());
        }
    }

    private Process start(String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("console.log").toFile())
                .start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    public String address() {
        return "https://localhost:" + port;
    }

    /** Returns the warnings and errors of nginx. */
    public String console() throws IOException {
        return Files.readString(folder.resolve("console.log"));
    }

    /** Returns a context that trusts this server's certificate. */
    public SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream certificate = Files.newInputStream(folder.resolve("fullchain.pem"))) {
            trusted.setCertificateEntry(
                    "nginx", CertificateFactory.getInstance("X.509").generateCertificate(certificate));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
