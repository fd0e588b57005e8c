package io.quorate.runtime.backup;

import io.quorate.api.ConsensusError;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.support.StateWithCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An application's state for a backup, read from a snapshot that the engine has just stored. So the state machine sees
 * an ordinary snapshot: on its own thread, and one at a time.
 */
record StoredState(long position, InputStream in) implements StateSnapshot {

    /** How long to wait for a change of engine to end, during which no snapshot is taken. */
    private static final long CHANGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * After so many snapshots, a lower position than the wanted one only means that the state machine does not count
     * positions without a command. One would not do: a request may share a snapshot that began earlier, or meet a
     * change of engine that is cancelled at once.
     */
    private static final int SNAPSHOTS_MAX = 3;

    /** Opens the current snapshot of a store. */
    interface Opener<T> {
        T open(SnapshotStore store, SnapshotInfo info) throws IOException;
    }

    /** Takes a snapshot with all commands up to {@code applied}, and opens it. */
    static StoredState take(SwitchableEngine engine, long applied, BackupJob job)
            throws IOException, InterruptedException {
        return take(engine, applied, job, (store, info) -> new StoredState(info.position(), store.open(info)));
    }

    static <T> T take(SwitchableEngine engine, long applied, BackupJob job, Opener<T> opener)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        int taken = 0;
        while (true) {
            Optional<Generation> serving = openGeneration(engine);
            job.await(engine.snapshot());
            taken = serving.isPresent() && serving.equals(openGeneration(engine)) ? taken + 1 : 0;
            if (taken > 0) {
                long positionMin = taken < SNAPSHOTS_MAX ? applied : 0;
                Optional<T> state = open(engine, serving.get(), positionMin, opener);
                if (state.isPresent()) {
                    return state.get();
                }
                if (positionMin > 0) {
                    continue;
                }
                if (serving.get().number() == 0) {
                    throw BackupTaker.nothingToSave();
                }
            }
            if (System.nanoTime() - begun > CHANGE_NANOS) {
                throw unfinishedChange();
            }
            Thread.sleep(BackupTaker.PAUSE_MILLIS);
        }
    }

    private static Optional<Generation> openGeneration(SwitchableEngine engine) {
        return engine.generation().filter(any -> engine.step() != ChangeStep.SEALED);
    }

    private static <T> Optional<T> open(
            SwitchableEngine engine, Generation generation, long positionMin, Opener<T> opener) throws IOException {
        SnapshotStore store = engine.snapshots(generation);
        while (true) {
            SnapshotInfo info = store.current().orElse(null);
            if (info == null || info.position() < Math.max(positionMin, generation.start() + 1)) {
                return Optional.empty();
            }
            try {
                return Optional.of(opener.open(store, info));
            } catch (IOException e) {
                // A newer snapshot may have replaced it.
                if (store.current().equals(Optional.of(info))) {
                    throw e;
                }
            }
        }
    }

    private static RuntimeException unfinishedChange() {
        return new ConsensusError.Invalid("the group has applied nothing since it began to change its engine, or was"
                        + " restored. Submit a command first; if it has no quorum, stop the"
                        + " replica and run 'quorate cluster salvage'")
                .asException();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        StateWithCommands.Writer writer = new StateWithCommands.Writer(out);
        writer.restore(position, in);
        writer.finish();
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            // It was only read.
        }
    }
}
