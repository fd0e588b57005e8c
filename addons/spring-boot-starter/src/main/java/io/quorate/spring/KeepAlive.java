package io.quorate.spring;

import java.util.concurrent.Semaphore;

/** Keeps the JVM running until it is closed. Without a web server nothing else would: a replica has only daemons. */
final class KeepAlive implements AutoCloseable {

    private final Semaphore closed = new Semaphore(0);

    KeepAlive() {
        Thread.ofPlatform().name("quorate-keep-alive").daemon(false).start(closed::acquireUninterruptibly);
    }

    @Override
    public void close() {
        closed.release();
    }
}
