package io.quorate.kv.thrift;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.support.net.HostLookups;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads that the connections of one client share: an event loop, and a pool that reads the files of TLS. They
 * stop when the last connection closes.
 */
final class ClientThreads {

    /** The threads, for as long as at least one connection is open. */
    final class Running {
        private final EventLoopGroup group = EventLoops.create("kv-client-thrift", 1);
        private final ExecutorService pool =
                Executors.newCachedThreadPool(new DefaultThreadFactory("kv-client-thrift-tls", true));

        HostLookups lookups() {
            return lookups;
        }

        EventLoop loop() {
            return group.next();
        }

        /** Runs a task that may block. After shutdown, it runs on the calling thread. */
        void run(Runnable task) {
            try {
                pool.execute(task);
            } catch (RejectedExecutionException e) {
                task.run();
            }
        }

        private void stop() {
            group.shutdownGracefully(0, 2, TimeUnit.SECONDS).addListener(ended -> pool.shutdown());
        }
    }

    private final HostLookups lookups;
    private @Nullable Running running;
    private int users;

    ClientThreads(HostLookups lookups) {
        this.lookups = lookups;
    }

    /** Returns the threads for a new connection, and starts them if necessary. */
    synchronized Running acquire() {
        Running now = running == null ? new Running() : running;
        running = now;
        users++;
        return now;
    }

    /** Called when a connection closes. Stops the threads if it was the last one. */
    synchronized void release() {
        users--;
        if (users == 0 && running != null) {
            running.stop();
            running = null;
        }
    }
}
