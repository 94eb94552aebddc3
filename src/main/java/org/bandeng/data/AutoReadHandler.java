package org.bandeng.data;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Keeps a Redis connection reading. Lettuce 7.5 pauses it in the middle of a list, such as the reply to KEYS, while elements wait for
 * their subscriber. If another thread takes them at that moment, nothing ends the pause, and every command on the shared connection
 * waits until it times out. Our replies are small, so they need no such pause.
 */
public final class AutoReadHandler extends ChannelInboundHandlerAdapter {

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(true);
        context.fireChannelReadComplete();
    }
}
