package io.quorate.kv.thrift;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;

/** Creates Netty event loops, on daemon threads. */
final class EventLoops {

    private EventLoops() {}

    // This API is deprecated, but an application may use Netty 4.1, which lacks its replacement.
    @SuppressWarnings("deprecation")
    static EventLoopGroup create(String name, int count) {
        return new NioEventLoopGroup(count, new DefaultThreadFactory(name, true));
    }
}
