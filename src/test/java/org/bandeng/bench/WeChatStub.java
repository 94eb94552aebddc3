package org.bandeng.bench;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** A WeChat API that accepts every call and costs little. It counts the pushed messages. */
final class WeChatStub {

    private static final String ACCEPTED =
            "{\"errcode\":0,\"errmsg\":\"ok\",\"access_token\":\"t\",\"expires_in\":7200,\"msgid\":";

    private static final int MAX_SETTLING_SECONDS = 20;
    private static final Pattern RECIPIENT = Pattern.compile("\"touser\":\"([^\"]+)");

    private final Set<String> recipients = ConcurrentHashMap.newKeySet();
    private final AtomicLong pushes = new AtomicLong();
    private final DisposableServer server = HttpServer.create()
            .host("127.0.0.1")
            .port(0)
            .handle((request, response) -> response.header("Content-Type", "application/json")
                    .sendString(request.receive()
                            .aggregate()
                            .asString()
                            .defaultIfEmpty("")
                            .map(body -> answer(request.uri(), body))))
            .bindNow();

    private String answer(String uri, String body) {
        RECIPIENT
                .matcher(body)
                .results()
                .filter(any -> uri.contains("custom/send"))
                .forEach(to -> recipients.add(to.group(1)));
        return ACCEPTED + (uri.contains("/send") ? pushes.incrementAndGet() : 0) + "}";
    }

    String address() {
        return "http://127.0.0.1:" + server.port();
    }

    long pushes() {
        return pushes.get();
    }

    /** Waits for a second without pushes. Returns whether one came. */
    boolean awaitQuiet() throws InterruptedException {
        for (int second = 0; second < MAX_SETTLING_SECONDS; second++) {
            long before = pushes();
            TimeUnit.SECONDS.sleep(1);
            if (pushes() == before) {
                return true;
            }
        }
        return false;
    }

    boolean hasPushedTo(String openId) {
        return recipients.contains(openId);
    }
}
