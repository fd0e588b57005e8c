package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches that a node serves, over all protocols. Each reads its next page after a command was applied, when its
 * client has capacity again, and once a second. Watches need no leader, since applied changes are committed. The apply
 * thread only signals a separate thread, which wakes them.
 */
public final class Watches implements NodeService, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    private static final int LARGE_PAGES_BYTES_MAX = 64 << 20;
    private static final long HEARTBEAT_MILLIS = 1_000;

    /** A namespace may have this many times the watches that are still free. */
    private static final int SHARE_FACTOR = 4;

    /** A further namespace may take the memory for large pages divided by this number. */
    private static final int LARGE_PAGES_DIVISOR = 4;

    private final ClosableSet<Watch> open = new ClosableSet<>();
    private final int watchesMax;
    private final RecurringTask heartbeats;

    /** The memory for the large pages of all further namespaces, if this is the node's. */
    private final Semaphore largeBytesOfNamespaces;

    /** The watches of all namespaces of the node, which share one limit. */
    private volatile Set<Watches> ofNode = new CopyOnWriteArraySet<>(Set.of(this));

    private volatile Watch.Shared shared;
    private final Executor waker;

    private final SharedTask wake = new SharedTask(this::runOnWaker, this::wakeAll);

    /**
     * Creates the watches of a database.
     *
     * @param waker runs its tasks one at a time
     */
    public Watches(KvDatabase database, ProcessLimits process, Executor waker, Scheduler scheduler) {
        this.watchesMax = process.watches();
        int largeBytes = (int) process.scaled(LARGE_PAGES_BYTES_MAX);
        this.shared =
                new Watch.Shared(database, new Semaphore(largeBytes), largeBytes, scheduler::nanoTime, open::remove);
        this.waker = waker;
        this.largeBytesOfNamespaces = new Semaphore(largeBytes);
        this.heartbeats = new RecurringTask(scheduler, HEARTBEAT_MILLIS, this::sendHeartbeats);
        database.addChangeListener(this::wakeSoon);
    }

    /** Makes these the watches of a further namespace, within the limits of its node. */
    public void shareLimitsWith(Watches node) {
        int bytes = shared.largeBytesMax() / LARGE_PAGES_DIVISOR;
        shared = new Watch.Shared(
                shared.database(),
                new NestedSemaphore(bytes, node.largeBytesOfNamespaces),
                bytes,
                shared.nanoTime(),
                shared.onEnd());
        ofNode = node.ofNode;
        ofNode.add(this);
    }

    private CompletionStage<Long> sendHeartbeats() {
        if (!hasWatches()) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        runOnWaker(() -> open.items().forEach(watch -> attempt(watch, watch::heartbeat)));
        return RecurringTask.againAfter(HEARTBEAT_MILLIS);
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
        heartbeats.runWithin(HEARTBEAT_MILLIS);
    }

    /** Adds a watch, or returns why it is refused. */
    private synchronized Optional<ConsensusError> admit(Watch watch) {
        int free = watchesMax
                - ofNode.stream().mapToInt(each -> each.open.items().size()).sum();
        if (free <= 0 || (ofNode.size() > 1 && open.items().size() >= SHARE_FACTOR * free)) {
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
        ofNode.remove(this);
        open.close().forEach(watch -> watch.end(new ConsensusError.Closed().asException()));
    }
}
