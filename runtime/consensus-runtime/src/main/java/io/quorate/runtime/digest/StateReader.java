package io.quorate.runtime.digest;

import io.quorate.api.CanonicalState;
import io.quorate.api.FileSnapshot;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TransactionalStore;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the {@link Fingerprint} of an application's state: of its {@linkplain CanonicalState canonical form} if it has
 * one, and otherwise of a snapshot. The background lane hashes a snapshot, and the canonical form of a store.
 *
 * <p>Invariant: its snapshot is never open together with one of the engine, since a state machine may rely on having
 * one at a time. The engine's has precedence. A store's canonical form is no such snapshot.
 */
final class StateReader {

    private static final Logger LOG = LoggerFactory.getLogger(StateReader.class);

    private static final String FILES =
            "its snapshots are files, whose bytes differ between replicas; implement CanonicalState";

    private static final String HASHES = "hashes its state";

    /** A state that cannot be read rests like one of this size. */
    private static final long FAILED_BYTES = 8 << 20;

    /**
     * A state that has outlived its process rests at least like one of this size, until it has been read. Its stored
     * snapshot may be missing, or only a list of files.
     */
    private static final long DURABLE_BYTES = 512 << 20;

    /** The fingerprint of a state, or why there is none. */
    record Reading(Optional<Fingerprint> state, String problem) {
        static final Reading NONE = new Reading(Optional.empty(), "");

        Reading(Fingerprint state) {
            this(Optional.of(state), "");
        }
    }

    private final ApplicationCode code = ApplicationCode.ofStartingThread();
    private final StateMachine machine;
    private final Lanes lanes;
    private final SpoolFolder spools;
    private final Progress progress;
    private final AtomicInteger engineSnapshots = new AtomicInteger();
    private final AtomicInteger endedUses = new AtomicInteger();
    private volatile @Nullable Hashing hashing;
    private volatile DigestCost cost;
    private volatile DifferingTables.Checksums checksums = DifferingTables.Checksums.NONE;
    private volatile boolean hasFiles;
    private volatile boolean isClosed;

    StateReader(StateMachine machine, Lanes lanes, SpoolFolder spools, Progress progress) {
        this.progress = progress;
        this.machine = machine;
        this.lanes = lanes;
        this.spools = spools;
        this.cost = new DigestCost(lanes.nanoTime(), 0, machine.lastApplied() > 0 ? DURABLE_BYTES : 0);
    }

    /** Those of the last state that has had tables. */
    DifferingTables.Checksums checksums() {
        return checksums;
    }

    DigestCost cost() {
        return cost;
    }

    /** Empty unless the state is being read. */
    Optional<OperationProgress> progress() {
        return progress.read();
    }

    /** Changes whenever something ends that has kept this from being {@linkplain #isFree free}. */
    int endedUses() {
        return endedUses.get();
    }

    /** Whether {@link #read} can begin now. */
    boolean isFree() {
        return hashing == null && (machine instanceof CanonicalState || engineSnapshots.get() == 0);
    }

    /**
     * Reads the present state. The caller has exclusive use of the state machine.
     *
     * @return is cancelled if the engine needs the state meanwhile
     */
    CompletableFuture<Reading> read() {
        long startNanos = lanes.nanoTime();
        StateHash hash = new StateHash(machine instanceof CanonicalState);
        CompletableFuture<Reading> result = new CompletableFuture<>();
        progress.begin("captures its state");
        Attempt.run(
                () -> code.runIo(() -> readNow(startNanos, hash, result)),
                failure -> result.complete(failed(startNanos, hash, failure)));
        if (hashing == null) {
            progress.end();
        }
        return result;
    }

    private void readNow(long startNanos, StateHash hash, CompletableFuture<Reading> result) throws IOException {
        if (isClosed) {
            result.cancel(false);
        } else if (machine instanceof TransactionalStateMachine<?, ?, ?> stored) {
            hashInBackground(stored.prepareCanonicalForm(), startNanos, hash, result);
        } else if (machine instanceof CanonicalState canonical) {
            Fingerprint state = progress.during(HASHES, () -> hash.of(out -> CanonicalState.write(canonical, out)));
            spent(startNanos, hash.size());
            result.complete(new Reading(state));
        } else if (hasFiles) {
            result.complete(withoutDigest(startNanos));
        } else {
            readSnapshot(startNanos, hash, result);
        }
    }

    private void readSnapshot(long startNanos, StateHash hash, CompletableFuture<Reading> result) {
        StateSnapshot snapshot = progress.during("saves its state", () -> spools.during(machine::prepareSnapshot));
        if (snapshot instanceof FileSnapshot) {
            hasFiles = true;
            snapshot.close();
            result.complete(withoutDigest(startNanos));
        } else {
            hashInBackground(snapshot, startNanos, hash, result);
        }
    }

    private void hashInBackground(
            StateSnapshot snapshot, long startNanos, StateHash hash, CompletableFuture<Reading> result) {
        Hashing started = new Hashing(snapshot, hash, lanes.nanoTime() - startNanos, result);
        hashing = started;
        progress.awaitThread();
        lanes.background(started::run);
        if (isClosed) {
            close();
        }
    }

    private Reading withoutDigest(long startNanos) {
        spent(startNanos, 0);
        return new Reading(Optional.empty(), FILES);
    }

    private void spent(long startNanos, long bytes) {
        long now = lanes.nanoTime();
        cost = new DigestCost(now, now - startNanos, bytes);
    }

    private Reading failed(long startNanos, StateHash hash, Throwable thrown) {
        Throwable failure = FutureFailure.of(thrown);
        LOG.warn("the state cannot be read for a digest", failure);
        spent(startNanos, Math.max(hash.size(), Math.max(cost.bytes(), FAILED_BYTES)));
        return new Reading(Optional.empty(), Sample.UNREADABLE + failure);
    }

    /** Ends the use of a snapshot, and waits for that. The caller is about to use the state. */
    void giveWay() {
        Hashing running = hashing;
        if (running != null) {
            running.hash.cancel();
            running.lock.lock();
            running.endAndUnlock();
        }
    }

    /** The caller is about to capture the state for the engine. */
    void giveWayToSnapshot() {
        if (!(machine instanceof CanonicalState)) {
            giveWay();
        }
    }

    void onEngineSnapshotOpened() {
        engineSnapshots.incrementAndGet();
    }

    void onEngineSnapshotClosed() {
        engineSnapshots.decrementAndGet();
        endedUses.incrementAndGet();
    }

    /** Raises the assumed size of the state, before it is first read. */
    void expectAtLeast(long bytes) {
        cost = new DigestCost(lanes.nanoTime(), 0, Math.max(bytes, cost.bytes()));
    }

    /** Notes the size of a state that a snapshot has brought. */
    void onRestored(long bytes) {
        cost = new DigestCost(lanes.nanoTime(), 0, bytes);
    }

    /** Ends the use of a snapshot, without waiting for a write that is under way. */
    void close() {
        isClosed = true;
        Hashing running = hashing;
        if (running != null) {
            running.hash.cancel();
            if (running.lock.tryLock()) {
                running.endAndUnlock();
            }
        }
    }

    /** An open snapshot. Whoever holds the lock may use it. */
    private final class Hashing {
        private final ReentrantLock lock = new ReentrantLock();
        private final StateSnapshot snapshot;
        private final StateHash hash;
        private final long captureNanos;
        private final CompletableFuture<Reading> result;
        private @Nullable Reading reading;
        private boolean isOver;

        Hashing(StateSnapshot snapshot, StateHash hash, long captureNanos, CompletableFuture<Reading> result) {
            this.snapshot = snapshot;
            this.hash = hash;
            this.captureNanos = captureNanos;
            this.result = result;
        }

        void run() {
            lock.lock();
            long startNanos = lanes.nanoTime() - captureNanos;
            try {
                if (!isOver) {
                    Attempt.run(
                            () -> {
                                reading = new Reading(code.getIo(this::hashSnapshot));
                                spent(startNanos, hash.size());
                            },
                            failure -> reading = hash.isCancelled() ? null : failed(startNanos, hash, failure));
                }
            } finally {
                endAndUnlock();
            }
        }

        private Fingerprint hashSnapshot() throws IOException {
            Fingerprint state = progress.during(HASHES, () -> hash.of(snapshot::writeTo));
            if (snapshot instanceof TransactionalStore.Tables tables) {
                checksums = new DifferingTables.Checksums(state.digest(), tables.checksums());
            }
            return state;
        }

        void endAndUnlock() {
            try {
                if (!isOver) {
                    isOver = true;
                    end();
                }
            } finally {
                lock.unlock();
            }
        }

        private void end() {
            // A state machine may swallow the failure of a cancelled write, and leave a part.
            Reading whole = hash.isCancelled() ? null : reading;
            Attempt.run(
                    () -> code.run(snapshot::close), failure -> LOG.warn("a captured state cannot be closed", failure));
            progress.end();
            hashing = null;
            endedUses.incrementAndGet();
            if (whole == null) {
                spent(lanes.nanoTime() - Math.max(captureNanos, cost.workNanos()), Math.max(hash.size(), cost.bytes()));
                result.cancel(false);
            } else {
                result.complete(whole);
            }
        }
    }
}
