package org.bandeng.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import org.bandeng.support.TestResident;

/** One connection to the webhook. It writes HTTP itself, because a client library would take much of the cores. */
final class WebhookConnection implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String LENGTH = "content-length:";
    private static final String CONTENT = "<Content><![CDATA[";

    private final Socket socket;
    private final InputStream in;

    WebhookConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Returns the text of the reply; empty if the call was refused or only acknowledged. */
    String post(TestResident resident, String words) throws IOException {
        String body = resident.text(words, TestResident.nextMsgId());
        String head = "POST " + resident.path() + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/xml\r\n" + LENGTH
                + body.getBytes(UTF_8).length + "\r\n\r\n";
        socket.getOutputStream().write((head + body).getBytes(UTF_8));
        int length = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(line.substring(LENGTH.length()).strip());
            }
        }
        String answer = new String(in.readNBytes(length), UTF_8);
        int start = answer.indexOf(CONTENT);
        return start < 0 ? "" : answer.substring(start + CONTENT.length(), answer.indexOf("]]></Content>"));
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("The webhook closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
