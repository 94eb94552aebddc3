package org.bandeng.account.web;

import org.bandeng.account.AuditLog;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** A response that writes its form's audit entry first. Responding saves the session in Redis, which may fail after the change is stored. */
final class AuditedResponse extends ServerHttpResponseDecorator {

    private final Mono<Void> entry;

    AuditedResponse(ServerWebExchange exchange) {
        super(exchange.getResponse());
        this.entry = AuditLog.writePending(exchange);
    }

    @Override
    public Mono<Void> setComplete() {
        return entry.then(Mono.defer(super::setComplete));
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
        return entry.then(Mono.defer(() -> super.writeWith(body)));
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
        return entry.then(Mono.defer(() -> super.writeAndFlushWith(body)));
    }
}
