package io.quorate.support.net;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Cuts what gRPC logs about connections that break its protocol, such as a load balancer's checks, from a stack trace
 * for each to one line a minute. It drops the stack trace of a reply whose connection has just ended. gRPC has the same
 * loggers for all servers of a process, so this filters only the records of Quorate's own threads. Thread-safe.
 * Internal.
 *
 * @hidden
 */
public final class ConnectionLog {

    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /** The limit of the current thread's port; null on any other thread. */
    private static final ThreadLocal<@Nullable ConnectionLog> CURRENT = new ThreadLocal<>();

    /** The filtered loggers. The JDK would forget one that nobody holds, with its filter. */
    private static final Map<String, Logger> FILTERED = new ConcurrentHashMap<>();

    private final AtomicLong loggedNanos = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    private ConnectionLog() {}

    /**
     * Wraps the factory of a port's event loops.
     *
     * @param grpc the package of gRPC's Netty transport, which a shaded jar relocates
     */
    public static ThreadFactory limitOn(ThreadFactory loops, String grpc) {
        FILTERED.computeIfAbsent(
                grpc + ".NettyServerTransport.connections", name -> filter(name, ConnectionLog::admit));
        FILTERED.computeIfAbsent(
                grpc + ".NettyServerHandler", name -> filter(name, (own, record) -> !isUnsentReply(record)));
        ConnectionLog limit = new ConnectionLog();
        return task -> loops.newThread(() -> {
            CURRENT.set(limit);
            task.run();
        });
    }

    /** A connection may end at any moment, also between a write and its flush. */
    private static boolean isUnsentReply(LogRecord record) {
        return String.valueOf(record.getThrown()).contains("Stream closed before write");
    }

    private static Logger filter(String name, BiPredicate<ConnectionLog, LogRecord> admits) {
        Logger logger = Logger.getLogger(name);
        Filter before = logger.getFilter();
        logger.setFilter(record -> {
            ConnectionLog limit = CURRENT.get();
            return (before == null || before.isLoggable(record)) && (limit == null || admits.test(limit, record));
        });
        return logger;
    }

    private boolean admit(LogRecord record) {
        long now = System.nanoTime();
        long last = loggedNanos.get();
        if (now - last < PAUSE_NANOS || !loggedNanos.compareAndSet(last, now)) {
            return false;
        }
        record.setMessage("closed a connection that has broken the protocol, and reports no further one for a minute: "
                + record.getThrown());
        record.setThrown(null);
        return true;
    }
}
