package io.quorate.runtime.backup;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateSnapshot;
import io.quorate.api.support.Shortage;
import io.quorate.api.support.ThreadSet;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.storage.SpareSpace;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Internal: takes the backups of one replica. A backup is the state at one position; later writes
 * do not affect it, and do not wait for it. Thread-safe.
 */
public final class BackupTaker {

    /** During a change of engine, how long a backup waits for the new engine to elect a leader. */
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(3);

    static final long PAUSE_MILLIS = 20;

    /** Captures a state with all commands up to a position that this replica has applied. */
    private interface Capture {
        StateSnapshot including(long position) throws IOException, InterruptedException;
    }

    private final BackupOrigin origin;
    private final Path folder;
    private final ConsensusEngine engine;
    private final Supplier<CompletionStage<Long>> read;
    private final Capture capture;

    private BackupTaker(
            BackupOrigin origin,
            Path folder,
            ConsensusEngine engine,
            Supplier<CompletionStage<Long>> read,
            Capture capture) {
        this.origin = origin;
        this.folder = folder;
        this.engine = engine;
        this.read = read;
        this.capture = capture;
    }

    /**
     * For the key-value server, whose state any thread can capture.
     *
     * @param folder the node's folder, for temporary files
     * @param read makes a linearizable read
     */
    public static BackupTaker ofServer(
            BackupOrigin origin,
            Path folder,
            ConsensusEngine engine,
            Supplier<CompletionStage<Long>> read,
            Supplier<StateSnapshot> view) {
        return new BackupTaker(origin, folder, engine, read, position -> view.get());
    }

    /**
     * For an application's replica, whose state only the engine may capture.
     *
     * @param folder the node's folder, for temporary files
     * @param reads makes a read, and retries it through elections
     */
    public static BackupTaker ofApplication(
            EngineContext context,
            Path folder,
            SwitchableEngine engine,
            Function<ReadMode, CompletionStage<ReadResult>> reads) {
        return new BackupTaker(
                new BackupOrigin(context.cluster(), context.self(), true, context.group()),
                folder,
                engine,
                () -> reads.apply(ReadMode.LINEARIZABLE).thenApply(BackupTaker::positionOf),
                position -> StoredState.take(engine, position));
    }

    private static long positionOf(ReadResult result) {
        if (result instanceof ReadResult.Refused refused) {
            throw refused.error().asException();
        }
        return ((ReadResult.Ready) result).position();
    }

    /**
     * Takes a backup, and blocks until its size is known. The caller closes it. A temporary file
     * holds it, so that a slow receiver does not keep the state pinned. If that file does not fit,
     * the server reads its state twice instead.
     *
     * @param local whether to take this replica's present state, which needs no leader. Otherwise
     *     the backup has every write that was acknowledged before this call
     * @throws ConsensusException if the replica cannot confirm that, or has no state yet
     */
    public BackupSource take(boolean local) throws IOException, InterruptedException {
        // A node that keeps everything in memory has no folder.
        return take(
                local,
                Files.isDirectory(folder) ? folder : Path.of(System.getProperty("java.io.tmpdir")));
    }

    /**
     * Saves a backup in a new file, on a thread of its own.
     *
     * @param local as for {@link #take(boolean)}
     * @return completes with the backup's position
     */
    public CompletionStage<Long> save(Path file, boolean local, ThreadSet threads) {
        CompletableFuture<Long> saved = new CompletableFuture<>();
        Runnable task =
                () -> {
                    try {
                        saved.complete(saveNow(file, local));
                    } catch (RuntimeException | Error e) {
                        saved.completeExceptionally(e);
                    }
                };
        threads.factory("backup-" + origin.node()).newThread(task).start();
        return saved;
    }

    private long saveNow(Path file, boolean local) {
        try (StagedFile staged = new StagedFile(file);
                BackupSource source = take(local, staged.folder())) {
            return BackupWriter.save(source, staged).position();
        } catch (FileAlreadyExistsException e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(file + " exists, and a backup overwrites no file"),
                    e);
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(file + " cannot be written: " + e), e);
        } catch (InterruptedException e) {
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }

    private BackupSource take(boolean local, Path scratch)
            throws IOException, InterruptedException {
        long position = local ? engine.status().applied() : awaitAcknowledged();
        try {
            return copy(position, scratch);
        } catch (IOException e) {
            if (origin.isApplication()
                    || !(e instanceof SpareSpace.ExhaustedException || Shortage.isDiskFull(e))) {
                throw e;
            }
            return BackupSource.measure(origin, engine.name(), capture.including(position));
        }
    }

    private BackupSource copy(long position, Path scratch)
            throws IOException, InterruptedException {
        try (StateSnapshot state = capture.including(position)) {
            if (state.position() == 0) {
                throw nothingToSave();
            }
            return BackupSource.copy(
                    origin, engine.name(), BackupSource.Content.of(state), SpareSpace.in(scratch));
        }
    }

    static ConsensusException nothingToSave() {
        return new ConsensusError.Invalid("there is nothing to save: no write was decided yet")
                .asException();
    }

    /** Waits until this replica has applied every acknowledged write. */
    private long awaitAcknowledged() throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            try {
                return await(read.get());
            } catch (ConsensusException e) {
                boolean isChanging =
                        engine instanceof SwitchableEngine switchable
                                && switchable.step() != ChangeStep.NONE;
                if (!isChanging || System.nanoTime() - begun > LEADER_NANOS) {
                    throw e;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    static long await(CompletionStage<Long> position) throws InterruptedException {
        try {
            return position.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new IllegalStateException(e);
        }
    }
}
