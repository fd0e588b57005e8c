package io.quorate.runtime.housekeeping;

import io.quorate.api.NodeId;
import io.quorate.runtime.host.PooledLanes;
import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.host.thread.WorkerPool;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One pool and one timer for the work of a node that no command waits for: hellos, calls between peers, operations,
 * changes of the engine, and the scrub. Thread-safe.
 *
 * <p>Any task may block. The pool then grows, so that one lane on a hung disk holds up no other. The threads end when
 * the last of their lanes is closed, so the pool itself needs no closing.
 */
public final class Housekeeping {

    private static final Duration IDLE = Duration.ofSeconds(1);

    /** The lanes have already waited for their tasks, so only one that hangs takes this. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(3);

    private final String name;

    /** The loops of the lanes that are open. Guarded by this. */
    private final Set<SerialLane> open = new HashSet<>();

    /** Null while no lanes are open. Guarded by this. */
    private @Nullable Threads threads;

    /** Starts no thread yet. */
    public Housekeeping(NodeId node) {
        this.name = "housekeeping-" + node;
    }

    /** Creates lanes, which the caller must close. Their loop may block too. */
    public synchronized Lanes lanes() {
        Threads shared = threads == null ? new Threads(name) : threads;
        threads = shared;
        SerialLane loop = new SerialLane(shared.workers);
        open.add(loop);
        return new PooledLanes(
                loop,
                (delayNanos, task) -> shared.timer.schedule(() -> loop.execute(task), delayNanos, TimeUnit.NANOSECONDS),
                new PooledLanes.Pools(shared.workers, shared.workers, shared.workers),
                () -> {
                    if (removeLast(loop)) {
                        shared.stop();
                    }
                });
    }

    /** Forgets closed lanes, and returns whether they were the last. */
    private synchronized boolean removeLast(SerialLane loop) {
        boolean isLast = open.remove(loop) && open.isEmpty();
        if (isLast) {
            threads = null;
        }
        return isLast;
    }

    private static final class Threads {
        private final ThreadSet all = new ThreadSet();
        private final WorkerPool workers;
        private final ScheduledExecutorService timer;

        Threads(String name) {
            // The lanes bound the threads, since each runs one task at a time.
            this.workers = new WorkerPool(Integer.MAX_VALUE, IDLE, all.factory(name));
            this.timer = all.newTimer(name + "-timer");
        }

        void stop() {
            timer.shutdown();
            workers.endIdleThreads();
            all.awaitExit(EXIT_TIMEOUT);
        }
    }
}
