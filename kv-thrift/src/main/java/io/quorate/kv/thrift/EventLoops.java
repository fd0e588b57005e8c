package io.quorate.kv.thrift;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

/** Creates Netty event loops, on daemon threads. */
final class EventLoops {

    private EventLoops() {}

    // Netty 4.1, which an application may bring, lacks the replacement.
    @SuppressWarnings("deprecation")
    static EventLoopGroup create(String name, int count) {
        return new NioEventLoopGroup(count, new DefaultThreadFactory(name, true));
    }
}
