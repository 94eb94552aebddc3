package org.bandeng.bench;

import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** A WeChat API that accepts every call and costs little. It counts the pushed messages. */
final class WeChatStub {

    private static final String ACCEPTED =
            "{\"errcode\":0,\"errmsg\":\"ok\",\"access_token\":\"t\",\"expires_in\":7200,\"msgid\":";

    private final AtomicLong pushes = new AtomicLong();
    private final DisposableServer server = HttpServer.create()
            .host("127.0.0.1")
            .port(0)
            .handle((request, response) ->
                    response.header("Content-Type", "application/json").sendString(Mono.just(answer(request.uri()))))
            .bindNow();

    private String answer(String uri) {
        return ACCEPTED + (uri.contains("/send") ? pushes.incrementAndGet() : 0) + "}";
    }

    String address() {
        return "http://127.0.0.1:" + server.port();
    }

    long pushes() {
        return pushes.get();
    }
}
