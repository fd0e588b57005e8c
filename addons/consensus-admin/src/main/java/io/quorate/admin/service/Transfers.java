package io.quorate.admin.service;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.support.ThreadSet;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends whole states, such as backups, over a port. Each transfer has its own thread. */
public final class Transfers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Transfers.class);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** Writes all replies of one stream. */
    public interface Transfer<A> {
        void sendTo(OutgoingStream<A> stream) throws IOException, InterruptedException;
    }

    /**
     * The bound on the concurrent transfers of one kind.
     *
     * @param name what these transfers are called in error messages
     */
    public record Limit(String name, int max, Semaphore free) {
        public Limit(String name, int max) {
            this(name, max, new Semaphore(max));
        }
    }

    private final ThreadSet threads = new ThreadSet();
    private final ExecutorService senders = Executors.newCachedThreadPool(threads.factory("state-sender"));

    /**
     * Starts {@code transfer} on its own thread, and ends the stream of replies when it has finished.
     *
     * @throws ConsensusException if {@code limit} allows no further concurrent transfer, or the node is stopping
     */
    public <A> OutgoingStream<A> begin(Limit limit, ReplySink<A> sink, Transfer<A> transfer) {
        if (!limit.free().tryAcquire()) {
            throw new ConsensusError.Overloaded(limit.name(), limit.max()).asException();
        }
        OutgoingStream<A> stream = new OutgoingStream<>(sink);
        try {
            senders.execute(() -> {
                Optional<Throwable> failure = run(transfer, stream);
                limit.free().release();
                if (!stream.isCancelled()) {
                    failure.ifPresentOrElse(sink::fail, sink::end);
                }
            });
        } catch (RejectedExecutionException e) {
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
        return stream;
    }

    private static <A> Optional<Throwable> run(Transfer<A> transfer, OutgoingStream<A> stream) {
        try {
            transfer.sendTo(stream);
            return Optional.empty();
        } catch (IOException e) {
            LOG.warn("the state was not sent: {}", e.toString());
            return Optional.of(new ConsensusError.StorageFailed("the state cannot be sent: " + e).asException());
        } catch (InterruptedException e) {
            return Optional.of(new ConsensusError.Closed().asException());
        } catch (RuntimeException | Error e) {
            return Optional.of(e);
        }
    }

    /** Aborts the running transfers, and waits briefly for their threads. */
    @Override
    public void close() {
        if (!threads.stop(CLOSE_TIMEOUT, senders)) {
            LOG.warn("a transfer is still running {} s after the stop", CLOSE_TIMEOUT.toSeconds());
        }
    }
}
