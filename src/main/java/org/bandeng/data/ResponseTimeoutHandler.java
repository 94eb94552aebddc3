package org.bandeng.data;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Closes a connection whose server stays silent after a request. An idle connection stays open. Each channel needs its own handler. */
public final class ResponseTimeoutHandler extends ChannelDuplexHandler {

    private final Duration timeout;
    private @Nullable Future<?> closing;

    public ResponseTimeoutHandler(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (closing == null) {
            closing = context.executor().schedule(() -> context.close(), timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        context.write(message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (closing != null) {
            closing.cancel(false);
            closing = null;
        }
        context.fireChannelRead(message);
    }
}
