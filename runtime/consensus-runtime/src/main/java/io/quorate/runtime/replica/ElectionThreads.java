package io.quorate.runtime.replica;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaNode;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run {@link ElectionLoop}s: one for a single election, or a few for all elections of a
 * {@link ReplicaNode}. They exist, and keep the process alive, while there is an election. Thread-safe.
 */
final class ElectionThreads {

    private static final long TICK_MILLIS = 100;
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    /** The usual number of a node's workers, and how many are added when all of them block. */
    private static final int WORKERS = 4;

    /** A node checks its many elections less often. Events wake each of them in any case. */
    private static final int SHARED_TICKS_PER_POLL = 10;

    private final String name;
    private final boolean isShared;
    private final ThreadSet threads = new ThreadSet();

    /** Null while there is no election. Guarded by this. */
    private @Nullable Running running;

    private ElectionThreads(String name, boolean isShared) {
        this.name = name;
        this.isShared = isShared;
    }

    static ElectionThreads ofReplica(NodeId self) {
        return new ElectionThreads("election-" + self, false);
    }

    static ElectionThreads ofNode(NodeId self) {
        return new ElectionThreads("node-" + self + "-elections", true);
    }

    synchronized void add(ElectionLoop election) {
        if (running == null) {
            running = new Running();
            running.start();
        }
        running.elections.add(election);
    }

    synchronized void remove(ElectionLoop election) {
        if (running != null && running.elections.remove(election) && running.elections.isEmpty()) {
            running.timer.shutdown();
            running.workers.shutdown();
            running = null;
        }
    }

    boolean isUnused() {
        return elections().stream().allMatch(ElectionLoop::hasEnded);
    }

    /** Lets the elections see that their replicas are closed, and waits for them to end. */
    void awaitEnd() {
        List<ElectionLoop> elections = elections();
        elections.forEach(ElectionLoop::poll);
        if (!threads.containsCurrent()) {
            RunningReplica.awaitBriefly(CompletableFuture.allOf(elections.stream()
                    .map(each -> each.ended().toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));
            awaitExitIfUnused();
        }
    }

    /** Waits for the threads to exit, unless an election still uses them. */
    void awaitExitIfUnused() {
        if (isUnused() && !threads.containsCurrent()) {
            threads.awaitExit(EXIT_TIMEOUT);
        }
    }

    private synchronized List<ElectionLoop> elections() {
        return running == null ? List.of() : List.copyOf(running.elections);
    }

    /** Runs a task that may block. */
    synchronized void execute(Runnable task) {
        if (running != null) {
            running.workers.execute(task);
        }
    }

    /** Runs a task that does not block, after a delay. */
    synchronized void after(long millis, Runnable task) {
        if (running != null) {
            running.timer.schedule(task, millis, TimeUnit.MILLISECONDS);
        }
    }

    private final class Running {

        private final Set<ElectionLoop> elections = ConcurrentHashMap.newKeySet();
        private final ScheduledThreadPoolExecutor timer;
        private final ThreadPoolExecutor workers;
        private long ticks;
        private long completedTasks;

        // The queue is unbounded, so only resize() adds workers.
        @SuppressWarnings("ErroneousThreadPoolConstructorChecker")
        Running() {
            ThreadFactory factory = task -> {
                Thread thread = new Thread(task, name);
                thread.setDaemon(false);
                return threads.add(thread);
            };
            timer = new ScheduledThreadPoolExecutor(1, factory);
            timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
            workers = isShared
                    ? new ThreadPoolExecutor(
                            WORKERS, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory)
                    : timer;
        }

        void start() {
            timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }

        private void tick() {
            if (isShared) {
                resize();
            }
            if (!isShared || ++ticks % SHARED_TICKS_PER_POLL == 0) {
                elections.forEach(ElectionLoop::poll);
            }
        }

        /** Adds workers while all of them block, so that no callback holds up other elections. */
        private void resize() {
            long completed = workers.getCompletedTaskCount();
            int needed = workers.getActiveCount() + WORKERS;
            boolean isBlocked = !workers.getQueue().isEmpty() && completed == completedTasks;
            if (isBlocked || needed < workers.getCorePoolSize()) {
                workers.setCorePoolSize(needed);
            }
            completedTasks = completed;
        }
    }
}
