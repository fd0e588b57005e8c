package io.quorate.runtime.backup;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.OperationProgress;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.Shortage;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.storage.SpareSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Internal: takes the backups of one replica. A backup is the state at one position; later writes do not affect it, and
 * do not wait for it. Thread-safe.
 */
public final class BackupTaker {

    /** During a change of engine, how long a backup waits for the new engine to elect a leader. */
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(3);

    static final long PAUSE_MILLIS = 20;

    /** Captures a state with all commands up to a position that this replica has applied. */
    private interface Capture {
        StateSnapshot including(long position, BackupJob job) throws IOException, InterruptedException;
    }

    /** Sends or saves a backup, which is valid until this returns. */
    public interface Receiver {
        void accept(BackupSource source) throws IOException;
    }

    private final BackupOrigin origin;
    private final Supplier<List<String>> historyIds;
    private final Path folder;
    private final ConsensusEngine engine;
    private final Generations generations;
    private final Supplier<CompletionStage<Long>> read;
    private final LongSupplier applied;
    private final Capture capture;
    private final StateCopies copies = new StateCopies();
    private final List<BackupJob> jobs = new CopyOnWriteArrayList<>();

    private BackupTaker(
            BackupOrigin origin,
            Supplier<List<String>> historyIds,
            Path folder,
            ConsensusEngine engine,
            Generations generations,
            Supplier<CompletionStage<Long>> read,
            LongSupplier applied,
            Capture capture) {
        this.applied = applied;
        this.origin = origin;
        this.historyIds = historyIds;
        this.folder = folder;
        this.engine = engine;
        this.generations = generations;
        this.read = read;
        this.capture = capture;
    }

    /**
     * For the key-value server, whose state any thread can capture.
     *
     * @param folder the node's folder, for temporary files
     * @param read makes a linearizable read, and completes with the position of the state
     * @param applied the position of the state, which moves before a write is acknowledged
     */
    public static BackupTaker ofServer(
            BackupOrigin origin,
            Supplier<List<String>> historyIds,
            Path folder,
            ConsensusEngine engine,
            Generations generations,
            Supplier<CompletionStage<Long>> read,
            LongSupplier applied,
            Supplier<StateSnapshot> view) {
        return new BackupTaker(
                origin, historyIds, folder, engine, generations, read, applied, (position, job) -> view.get());
    }

    /**
     * For an application's replica, whose state only the engine may capture.
     *
     * @param folder the node's folder, for temporary files
     * @param reads makes a read, and retries it through elections
     * @param applied as for {@link #ofServer}
     */
    public static BackupTaker ofApplication(
            EngineContext context,
            Supplier<List<String>> historyIds,
            Path folder,
            SwitchableEngine engine,
            Function<ReadMode, CompletionStage<ReadResult>> reads,
            LongSupplier applied) {
        return new BackupTaker(
                new BackupOrigin(context.cluster(), context.self(), true, context.group()),
                historyIds,
                folder,
                engine,
                engine,
                () -> reads.apply(ReadMode.LINEARIZABLE).thenApply(BackupTaker::positionOf),
                applied,
                (position, job) -> StoredState.take(engine, position, job));
    }

    private static long positionOf(ReadResult result) {
        if (result instanceof ReadResult.Refused refused) {
            throw refused.error().asException();
        }
        return ((ReadResult.Ready) result).position();
    }

    /** The backups that are being taken or delivered. Never blocks. */
    public List<OperationProgress> progress() {
        return jobs.stream().flatMap(job -> job.progress().read().stream()).toList();
    }

    /**
     * Takes a backup, and passes it to a receiver. A temporary file holds it, so that a slow receiver does not keep the
     * state pinned. If that file does not fit, the server reads its state twice instead.
     *
     * @param local whether to take this replica's present state, which needs no leader. Otherwise the backup has every
     *     write that was acknowledged before this call
     * @param isAbandoned polled until the backup is ready; true makes this throw
     * @throws ConsensusException if the replica cannot confirm those writes, or has no state yet
     */
    public BackupInfo take(boolean local, BooleanSupplier isAbandoned, Receiver receiver)
            throws IOException, InterruptedException {
        // A node that keeps everything in memory has no folder.
        Path scratch = Files.isDirectory(folder) ? folder : Path.of(System.getProperty("java.io.tmpdir"));
        return take(local, scratch, new BackupJob(isAbandoned), receiver);
    }

    BackupInfo take(boolean local, Path scratch, BackupJob job, Receiver receiver)
            throws IOException, InterruptedException {
        jobs.add(job);
        try (BackupSource source =
                prepare(awaitRequired(local, job), scratch, job).withHistory(historyIds.get())) {
            return job.progress().during("delivers the backup", () -> {
                receiver.accept(source);
                return source.info();
            });
        } finally {
            jobs.remove(job);
        }
    }

    private BackupSource prepare(long position, Path scratch, BackupJob job) throws IOException, InterruptedException {
        try {
            return copies.obtain(scratch, position, job, shared -> copy(position, scratch, shared));
        } catch (IOException e) {
            if (origin.isApplication() || !(e instanceof SpareSpace.ExhaustedException || Shortage.isDiskFull(e))) {
                throw e;
            }
            StateSnapshot state = capture.including(position, job);
            return job.progress()
                    .during("measures its state", () -> BackupSource.measure(origin, engine.name(), state));
        }
    }

    private BackupSource copy(long position, Path scratch, BackupJob job) throws IOException, InterruptedException {
        job.progress().follow("captures its state", this::snapshot);
        try (StateSnapshot state = capture.including(position, job)) {
            if (state.position() == 0) {
                throw nothingToSave();
            }
            BackupSource.Content content = out -> BackupSource.Content.of(state).writeTo(job.whileWanted(out));
            return job.progress()
                    .during(
                            "copies its state",
                            () -> BackupSource.copy(origin, engine.name(), content, SpareSpace.in(scratch)));
        }
    }

    /** The snapshot on which an application's backup depends. A server's needs none. */
    private Optional<OperationProgress> snapshot() {
        return origin.isApplication() ? ServingLane.snapshotOf(engine) : Optional.empty();
    }

    static ConsensusException nothingToSave() {
        return new ConsensusError.Invalid("there is nothing to save: no write was decided yet").asException();
    }

    /** The position that a backup must have, once this replica has applied it. */
    CompletionStage<Long> required(boolean local) {
        return local ? CompletableFuture.completedStage(applied.getAsLong()) : read.get();
    }

    private long awaitRequired(boolean local, BackupJob job) throws IOException, InterruptedException {
        job.progress().follow("waits for the acknowledged writes", this::snapshot);
        long begun = System.nanoTime();
        while (true) {
            Optional<OperationProgress> before = snapshot();
            try {
                return job.await(required(local));
            } catch (ConsensusException e) {
                boolean isChanging = generations.step() != ChangeStep.NONE && System.nanoTime() - begun <= LEADER_NANOS;
                // A replica applies nothing while its state is being saved.
                boolean isSaving = e.error() instanceof ConsensusError.Timeout
                        && !snapshot().equals(before);
                if (!isChanging && !isSaving) {
                    throw e;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }
}
