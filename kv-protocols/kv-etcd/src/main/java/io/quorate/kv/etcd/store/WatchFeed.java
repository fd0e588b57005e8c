package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Delivers this node's events to the watchers. Used only on the watch loop.
 *
 * <p>Watchers that are up to date are called live. They get each new revision from the {@link AppliedEvents}, or else
 * share one read of it from the store. A watcher that starts at an old revision, or whose stream was full, first
 * catches up together with other watchers at nearby revisions, and then becomes live. Live rounds and catch-up rounds
 * alternate, one at a time, and watchers become live only between rounds.
 *
 * <p>Invariant: each live watcher has received all its events up to the revision {@code fed}.
 */
final class WatchFeed {

    /** Watchers within this many revisions catch up together. */
    private static final long COHORT_REVISIONS = 4_096;

    private static final long RETRY_MILLIS = 50;

    private final CallLoop loop;
    private final Routes routes;
    private final Revisions revisions;
    private final WatchMemory memory;
    private final LargeRevisions large;
    private final Consumer<EtcdException> onFailure;

    private final AppliedEvents applied = new AppliedEvents();
    private final WatcherIndex live = new WatcherIndex();

    /** The watchers that wait to catch up or to become live, by the next revision that they need. */
    private final TreeMap<Long, Set<Watcher>> waiting = new TreeMap<>();

    private final Set<ServedStream> awaitingProgress = new LinkedHashSet<>();
    private final Set<ServedStream> blocked = new LinkedHashSet<>();

    private volatile boolean isProgressAwaited;
    private long fed;

    /**
     * The first revision that the last read for lagging watchers did not cover. The next such read serves watchers
     * beyond this revision, so that every watcher gets a turn.
     */
    private long cohortNext;

    private boolean isBusy;
    private boolean wasLiveTurn;

    private int size;

    WatchFeed(
            CallLoop loop,
            Routes routes,
            Revisions revisions,
            WatchMemory memory,
            LargeRevisions large,
            Consumer<EtcdException> onFailure) {
        this.loop = loop;
        this.routes = routes;
        this.revisions = revisions;
        this.memory = memory;
        this.large = large;
        this.onFailure = onFailure;
    }

    long fed() {
        return fed;
    }

    /** Any thread may call this. */
    AppliedEvents applied() {
        return applied;
    }

    /** Whether a revision matters even if no watcher gets an event. Any thread may call this. */
    boolean isProgressAwaited() {
        return isProgressAwaited;
    }

    int size() {
        return size;
    }

    int lagging() {
        return size - live.size();
    }

    void add(Watcher watcher) {
        size++;
        resume(watcher);
    }

    /** Queues a watcher, so that it catches up or becomes live. */
    void resume(Watcher watcher) {
        watcher.state = Watcher.State.WAITING;
        waiting.computeIfAbsent(watcher.next, next -> new LinkedHashSet<>(2)).add(watcher);
    }

    void remove(Watcher watcher) {
        size--;
        Set<Watcher> peers = waiting.get(watcher.next);
        if (peers != null && peers.remove(watcher) && peers.isEmpty()) {
            waiting.remove(watcher.next);
        }
        leave(watcher, Watcher.State.ENDED);
    }

    private void leave(Watcher watcher, Watcher.State state) {
        if (watcher.state == Watcher.State.LIVE) {
            live.remove(watcher);
            watcher.stream.onLeftFeed();
        }
        watcher.state = state;
    }

    void awaitProgress(ServedStream stream) {
        awaitingProgress.add(stream);
        isProgressAwaited = true;
    }

    /** Resumes the watchers that were parked because the node was short of memory. */
    void retryBlockedStreams() {
        blocked.removeIf(stream -> !stream.flush());
    }

    /**
     * Unless a round is running: makes up-to-date watchers live, answers progress requests, and starts the next round.
     * Call it after each change.
     */
    void advance() {
        if (isBusy) {
            return;
        }
        long newest = revisions.applied();
        if (live.size() == 0) {
            fed = Math.max(fed, newest);
        } else {
            // Stops where a watcher has caught up to, or it could never join a busy feed.
            Long joining = waiting.higherKey(fed);
            long through = joining == null ? newest : Math.min(newest, joining - 1);
            applied.take(fed + 1, through).ifPresent(this::deliverLive);
        }
        Map<Long, Set<Watcher>> current = waiting.tailMap(fed, false);
        boolean hasJoined = !current.isEmpty();
        current.values().forEach(watchers -> watchers.forEach(this::join));
        current.clear();
        applied.setInterest(live.interest());
        awaitingProgress.removeIf(stream -> stream.reportProgress(fed));
        isProgressAwaited = !awaitingProgress.isEmpty();
        // A revision that concerns only a watcher that has just joined has woken nobody.
        boolean hasNews = live.size() > 0 && (hasJoined ? revisions.applied() : newest) > fed;
        wasLiveTurn = hasNews && (waiting.isEmpty() || !wasLiveTurn);
        if (wasLiveTurn) {
            read(new Round(live, fed + 1, memory.revisionBytesMax()), this::finishLive);
        } else if (!waiting.isEmpty()) {
            catchUp();
        }
    }

    private void deliverLive(Result.Events events) {
        if (!events.changes().isEmpty()) {
            Round round = new Round(live, fed + 1, memory.revisionBytesMax());
            round.add(events);
            deliver(round);
        }
        fed = events.next().lastRevision();
    }

    private void join(Watcher watcher) {
        watcher.state = Watcher.State.LIVE;
        watcher.floor = Math.max(watcher.floor, watcher.next - 1);
        live.add(watcher);
        watcher.stream.onJoinedFeed(watcher);
    }

    private void catchUp() {
        long first = Objects.requireNonNullElse(waiting.higherKey(cohortNext), waiting.firstKey());
        Map<Long, Set<Watcher>> near = waiting.subMap(first, first + COHORT_REVISIONS);
        WatcherIndex cohort = new WatcherIndex();
        near.values().forEach(watchers -> watchers.forEach(cohort::add));
        near.clear();
        read(
                new Round(cohort, first, memory.revisionBytesMax()),
                (round, outcome) -> finishCohort(cohort, round, outcome));
    }

    /** The result of reading the events for one set of watchers. */
    private enum Outcome {
        READ,
        COMPACTED,
        /** The node's state cannot be read now, or has not reached the requested revision yet. */
        NOTHING
    }

    private void read(Round round, BiConsumer<Round, Outcome> finish) {
        isBusy = true;
        routes.readForWatches(round.request())
                .thenApply(result -> accept(round, result))
                .whenComplete(UnexpectedFailures.reporting((outcome, failure) -> loop.execute(() -> {
                    if (failure != null) {
                        onFailure.accept(EtcdException.of(failure));
                        end(round, Outcome.NOTHING, finish);
                    } else if (outcome.isPresent()) {
                        end(round, outcome.get(), finish);
                    } else {
                        read(round, finish);
                    }
                })));
    }

    /**
     * Adds the result of one read to {@code round}, and returns the round's outcome; empty if another page of events
     * must be read.
     */
    private static Optional<Outcome> accept(Round round, Result result) {
        if (result instanceof Result.Events page
                && !page.next().equals(round.request().from())) {
            return round.add(page) ? Optional.of(Outcome.READ) : Optional.empty();
        }
        return Optional.of(result == Result.Refusal.COMPACTED ? Outcome.COMPACTED : Outcome.NOTHING);
    }

    private void end(Round round, Outcome outcome, BiConsumer<Round, Outcome> finish) {
        finish.accept(round, outcome);
        Runnable next = () -> {
            isBusy = false;
            advance();
        };
        if (outcome == Outcome.NOTHING) {
            loop.schedule(next, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            next.run();
        }
    }

    private void finishLive(Round round, Outcome outcome) {
        if (outcome == Outcome.READ) {
            deliver(round);
            fed = round.lastRevision();
        } else if (outcome == Outcome.COMPACTED) {
            for (Watcher watcher : live.all()) {
                leave(watcher, Watcher.State.WAITING);
                watcher.next = Math.max(watcher.next, fed + 1);
                resume(watcher);
            }
        }
    }

    private void finishCohort(WatcherIndex cohort, Round round, Outcome outcome) {
        if (outcome == Outcome.READ) {
            deliver(round);
            cohortNext = round.lastRevision() + 1;
        }
        long compacted = revisions.compacted();
        for (Watcher watcher : cohort.all()) {
            if (watcher.state != Watcher.State.WAITING) {
                continue;
            }
            if (outcome == Outcome.COMPACTED && watcher.next < compacted) {
                watcher.stream.cancelAsCompacted(watcher, compacted, "");
            } else {
                watcher.next = outcome == Outcome.READ ? Math.max(watcher.next, cohortNext) : watcher.next;
                resume(watcher);
            }
        }
    }

    private void deliver(Round round) {
        round.forEach(this::deliver);
        for (Watcher watcher : round.overflownWatchers()) {
            if (watcher.state != Watcher.State.ENDED && watcher.next <= round.lastRevision()) {
                leave(watcher, Watcher.State.PARKED);
                watcher.next = Math.max(watcher.next, round.firstRevision());
                large.serve(watcher, round.lastRevision(), () -> park(watcher));
            }
        }
    }

    private void deliver(Watcher watcher, SpanEvents events) {
        long unsent = watcher.state == Watcher.State.ENDED ? 0 : watcher.stream.send(watcher, events);
        if (unsent != 0) {
            leave(watcher, Watcher.State.PARKED);
            watcher.next = unsent;
            park(watcher);
        }
    }

    private void park(Watcher watcher) {
        watcher.stream.park(watcher);
        blocked.add(watcher.stream);
    }
}
