package io.quorate.kv.resp;

import io.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The connections that came one way, such as through one port, whichever namespace they are in now. Thread-safe. */
final class OpenChannels {

    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private volatile boolean isDraining;

    /** Keeps a connection until it closes. Returns false if it must be closed instead of served. */
    boolean add(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(closed -> channels.remove(channel));
        return !isDraining;
    }

    void checkIdle() {
        fire(ClientHandler.Event.CHECK_IDLE);
    }

    void beginDrain() {
        isDraining = true;
        fire(ClientHandler.Event.DRAIN);
    }

    private void fire(ClientHandler.Event event) {
        channels.forEach(channel -> channel.pipeline().fireUserEventTriggered(event));
    }

    void awaitClosed(Grace grace) {
        channels.forEach(channel -> grace.await(channel.closeFuture()));
    }

    void close() {
        isDraining = true;
        channels.forEach(Channel::close);
    }
}
