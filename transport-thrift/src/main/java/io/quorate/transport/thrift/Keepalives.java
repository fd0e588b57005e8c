package io.quorate.transport.thrift;

import io.quorate.transport.net.Inflow;
import io.quorate.transport.net.TransportThreads;
import io.quorate.transport.thrift.v1.CallerService;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TProtocol;

/**
 * Sends the keep-alives of all incoming connections. A small pool writes them, because a write blocks if the caller
 * does not read.
 */
final class Keepalives {

    private static final int THREADS_MAX = 8;

    private final Set<Sender> senders = ConcurrentHashMap.newKeySet();
    private final Executor pool;
    private final long writeTimeoutNanos;

    Keepalives(TransportThreads threads, long writeTimeoutNanos) {
        // The queue needs no bound, since it holds at most one task for each connection.
        this.pool = threads.pool("keepalive", THREADS_MAX, THREADS_MAX, new LinkedBlockingQueue<>());
        this.writeTimeoutNanos = writeTimeoutNanos;
    }

    /** Sends keep-alives to {@code output} until the returned sender is closed. */
    Sender register(TProtocol output, Inflow connection) {
        Sender sender = new Sender(new CallerService.Client(output), connection);
        senders.add(sender);
        return sender;
    }

    void sendToAll() {
        senders.forEach(Sender::schedule);
    }

    /** Sends the keep-alives of one connection, one at a time. */
    final class Sender implements AutoCloseable {

        private final CallerService.Client caller;
        private final Inflow connection;
        private final AtomicBoolean isScheduled = new AtomicBoolean();

        /** The ping to echo in the next keep-alive; 0 if there is none. */
        private final AtomicLong ping = new AtomicLong();

        /** When the write in progress started; 0 if there is none. */
        private volatile long writeStartNanos;

        private Sender(CallerService.Client caller, Inflow connection) {
            this.caller = caller;
            this.connection = connection;
        }

        /** Echoes a ping as soon as possible. */
        void echo(long received) {
            ping.set(received);
            schedule();
        }

        private void schedule() {
            long started = writeStartNanos;
            if (started != 0 && System.nanoTime() - started > writeTimeoutNanos) {
                connection.end("the caller does not read");
            }
            try {
                if (isScheduled.compareAndSet(false, true)) {
                    pool.execute(this::write);
                }
            } catch (RejectedExecutionException e) {
                connection.end("closed");
            }
        }

        private void write() {
            writeStartNanos = System.nanoTime() | 1;
            try {
                caller.beat(ping.getAndSet(0));
            } catch (TException e) {
                connection.end("a keep-alive cannot be sent");
            } finally {
                writeStartNanos = 0;
                isScheduled.set(false);
            }
            if (ping.get() != 0) {
                schedule();
            }
        }

        @Override
        public void close() {
            senders.remove(this);
        }
    }
}
