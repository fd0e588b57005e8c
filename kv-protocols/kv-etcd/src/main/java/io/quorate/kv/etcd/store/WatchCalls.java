package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.program.WrittenEvents;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.program.TableListener;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.protocol.batch.CallLoop;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** etcd's Watch service. Any thread may call it; the work runs on the watch loop. */
final class WatchCalls implements TableListener {

    private static final long TICK_MILLIS = 100;

    /**
     * The number of ticks between reads of the store's revisions and counters. They are read even if no event arrives,
     * to keep the node's status current.
     */
    private static final int TICKS_PER_REFRESH = 10;

    private final CallLoop loop;
    private final Routes routes;
    private final Revisions revisions;
    private final WatchMemory memory;
    private final WatchFeed feed;
    private final long progressNanos;
    private final Set<ServedStream> streams = new LinkedHashSet<>();

    /** The pending tasks of the watch streams, in order. They wait until {@link #isStarted}. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private final SharedTask wake;
    private volatile int watchCount;
    private volatile int slowCount;
    private volatile boolean isClosed;

    /**
     * Whether a {@link #refresh} has ended with confirmed revisions. Before that, a new watch could begin at a revision
     * that a crash has rolled the state back to.
     */
    private boolean isStarted;

    /** The rows of the run whose summary comes next. Only the applying thread uses it. */
    private @Nullable WrittenEvents written;

    /** Whether the tick runs only while there are streams. */
    private volatile boolean maySleep;

    private boolean isAsleep = true;
    private boolean isRefreshing;
    private long ticks;
    private long notifiedNanos;

    WatchCalls(CallLoop loop, Routes routes, Revisions revisions, BufferLimit buffers, Duration progressInterval) {
        this.loop = loop;
        this.wake = new SharedTask(loop, this::workIfStarted);
        this.routes = routes;
        this.revisions = revisions;
        this.memory = new WatchMemory(buffers);
        this.feed = new WatchFeed(
                loop,
                routes,
                revisions,
                memory,
                new LargeRevisions(loop, routes, revisions, buffers),
                this::failStreams);
        this.progressNanos = progressInterval.toNanos();
        this.notifiedNanos = loop.nanoTime();
    }

    /** Starts the periodic tick. Call it after registering this object as the program's listener. */
    void start() {
        loop.execute(this::tick);
    }

    /** As {@link #start}, but the tick runs only while there are streams. */
    void startAsleep() {
        maySleep = true;
    }

    private void resumeTicks() {
        if (isAsleep) {
            isAsleep = false;
            notifiedNanos = loop.nanoTime();
            tick();
        }
    }

    @Override
    public Optional<String> table() {
        return feed.applied().isWanted() ? Optional.of(WrittenEvents.TABLE) : Optional.empty();
    }

    @Override
    public void onRows(List<KvEntry> rows, Function<Bytes, Optional<Bytes>> stored) {
        written = new WrittenEvents(rows, stored);
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        Summary summary = Summary.decode(events.get(events.size() - 1));
        WrittenEvents run = written;
        written = null;
        AppliedEvents.Interest interest = feed.applied().interest();
        boolean isUnwatched = false;
        try {
            isUnwatched = run != null && feed.applied().add(run, summary);
        } finally {
            // The feed publishes what it needs, and then reads the revision. This does the reverse,
            // so at least one of the two notices the other.
            revisions.observeApplied(summary);
            boolean maySleep = isUnwatched
                    && !feed.isProgressAwaited()
                    && interest.equals(feed.applied().interest());
            if (!maySleep && memory.streams() > 0) {
                wake.request();
            }
        }
    }

    @Override
    public void onGap(long version) {
        loop.execute(this::refresh);
    }

    WatchStream open(WatchSink sink) {
        ServedStream stream = new ServedStream(sink, feed, memory, revisions);
        if (!memory.tryAddStream()) {
            sink.fail(EtcdException.tooManyRequests());
        } else if (!submit(() -> streams.add(stream))) {
            memory.removeStreams(1);
            sink.fail(EtcdException.stopped());
        } else if (maySleep) {
            loop.execute(this::resumeTicks);
        }
        return new WatchStream() {
            @Override
            public void whenOpen(Runnable task) {
                submitFor(stream, task);
            }

            @Override
            public void request(WatchRequest request) {
                submitFor(stream, () -> {
                    // Before the start, tasks run only so that streams can be failed.
                    if (isStarted) {
                        stream.handle(request);
                    }
                });
            }

            @Override
            public void onReady() {
                submitFor(stream, stream::flush);
            }

            @Override
            public void close() {
                submitFor(stream, () -> {
                    streams.remove(stream);
                    memory.removeStreams(1);
                    stream.close();
                });
            }
        };
    }

    private void submitFor(ServedStream stream, Runnable task) {
        submit(() -> {
            if (streams.contains(stream)) {
                task.run();
            }
        });
    }

    /** Returns false after {@link #close}; otherwise the task runs, during the close at the latest. */
    private synchronized boolean submit(Runnable task) {
        if (isClosed) {
            return false;
        }
        tasks.add(task);
        wake.request();
        return true;
    }

    private void workIfStarted() {
        if (isStarted) {
            work();
        }
    }

    private void work() {
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        feed.advance();
        watchCount = feed.size();
        slowCount = feed.lagging();
    }

    private void tick() {
        if (isClosed) {
            return;
        }
        if (maySleep && memory.streams() == 0) {
            isAsleep = true;
            workIfStarted();
            return;
        }
        loop.schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
        if (ticks++ % TICKS_PER_REFRESH == 0 || (!isStarted && memory.streams() > 0)) {
            refresh();
        }
        if (ticks % TICKS_PER_REFRESH == 0) {
            streams.forEach(ServedStream::cancelDenied);
        }
        feed.retryBlockedStreams();
        workIfStarted();
        if (loop.nanoTime() - notifiedNanos >= progressNanos) {
            notifiedNanos = loop.nanoTime();
            streams.forEach(stream -> stream.notifyIdleWatchers(feed.fed()));
        }
    }

    /**
     * Reads the store's revisions and counters. If that fails, all watch streams fail, so that their clients try
     * another node.
     */
    private void refresh() {
        if (isRefreshing) {
            return;
        }
        isRefreshing = true;
        routes.refreshRevisions()
                .whenCompleteAsync(
                        UnexpectedFailures.reporting((result, failure) -> {
                            onRefreshed(failure);
                        }),
                        loop);
    }

    private void onRefreshed(@Nullable Throwable failure) {
        isRefreshing = false;
        isStarted |= failure == null && revisions.isConfirmed();
        if (failure != null) {
            work();
            failStreams(EtcdException.of(failure));
        } else if (isStarted) {
            work();
        }
    }

    private void failStreams(EtcdException cause) {
        EtcdException error =
                cause.isNoLeader() ? cause : new EtcdException(EtcdException.Code.UNAVAILABLE, cause.getMessage());
        memory.removeStreams(streams.size());
        streams.forEach(stream -> stream.fail(error));
        streams.clear();
    }

    int streamCount() {
        return memory.streams();
    }

    int watchCount() {
        return watchCount;
    }

    int slowCount() {
        return slowCount;
    }

    synchronized void close() {
        isClosed = true;
        loop.execute(() -> {
            work();
            failStreams(EtcdException.stopped());
            memory.close();
        });
    }
}
