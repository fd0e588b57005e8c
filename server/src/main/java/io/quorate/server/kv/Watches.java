package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches that a node serves, over all protocols. Each reads its next page after a command was
 * applied, when its client has capacity again, and once a second. Watches need no leader, since
 * applied changes are committed. The apply thread only signals a separate thread, which wakes them.
 */
public final class Watches implements NodeService, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    private static final int LARGE_PAGES_BYTES_MAX = 64 << 20;
    private static final long HEARTBEAT_MILLIS = 1_000;

    private final ClosableSet<Watch> open = new ClosableSet<>();
    private final int watchesMax;
    private final Watch.Shared shared;
    private final Executor waker;

    private final SharedTask wake = new SharedTask(this::runOnWaker, this::wakeAll);

    /**
     * Creates the watches of a database.
     *
     * @param waker runs its tasks one at a time
     */
    public Watches(
            KvDatabase database, ProcessLimits process, Executor waker, Scheduler scheduler) {
        this.watchesMax = process.watches();
        int largeBytes = (int) process.scaled(LARGE_PAGES_BYTES_MAX);
        this.shared =
                new Watch.Shared(
                        database,
                        new Semaphore(largeBytes),
                        largeBytes,
                        scheduler::nanoTime,
                        open::remove);
        this.waker = waker;
        database.addChangeListener(this::wakeSoon);
        scheduler.every(HEARTBEAT_MILLIS, this::sendHeartbeats);
    }

    private void sendHeartbeats() {
        if (hasWatches()) {
            runOnWaker(() -> open.items().forEach(watch -> attempt(watch, watch::heartbeat)));
        }
    }

    private void wakeSoon() {
        if (hasWatches()) {
            wake.request();
        }
    }

    private boolean hasWatches() {
        return !open.isClosed() && !open.items().isEmpty();
    }

    private void runOnWaker(Runnable task) {
        try {
            waker.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("watches have ended", e);
        }
    }

    private void wakeAll() {
        open.items().forEach(watch -> attempt(watch, watch::onApplied));
    }

    /** Runs a step of a watch. A failure ends only that watch. */
    private static void attempt(Watch watch, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.error("a watch failed", e);
            watch.cancel();
        }
    }

    /** Creates a watch, without starting it. */
    Watch create(ChangeQuery query, Watch.Client client) {
        return new Watch(shared, query, client);
    }

    /** Starts a watch. It runs until its client cancels it or receives an error. */
    void begin(Watch watch) {
        admit(watch).ifPresentOrElse(refusal -> watch.end(refusal.asException()), watch::heartbeat);
    }

    /** Adds a watch, or returns why it is refused. */
    private synchronized Optional<ConsensusError> admit(Watch watch) {
        if (open.items().size() >= watchesMax) {
            return Optional.of(new ConsensusError.Overloaded("watches", watchesMax));
        }
        return open.add(watch) ? Optional.empty() : Optional.of(new ConsensusError.Closed());
    }

    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    @Override
    public void stop() {
        close();
    }

    /** Ends all watches. Their clients can continue at another node. */
    @Override
    public void close() {
        open.close().forEach(watch -> watch.end(new ConsensusError.Closed().asException()));
    }
}
