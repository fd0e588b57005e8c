package io.quorate.runtime.generation;

import io.quorate.api.Decision;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StateMachine;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a running replica has stored of its group's history: the newest snapshot, and the logs of the generations since.
 * Its methods block. Internal.
 *
 * @hidden
 */
public final class OwnHistory {

    private final GenerationFactory factory;

    OwnHistory(GenerationFactory factory) {
        this.factory = factory;
    }

    /**
     * The highest position that the serving engine's log had before this start of the replica. An earlier process may
     * have applied the commands up to there.
     */
    public long inheritedPosition() {
        List<RunningLog> logs = factory.stores().runningLogs();
        RunningLog newest = logs.get(logs.size() - 1);
        return newest.inheritedPosition(formatOf(newest));
    }

    /**
     * Gives an empty state what the replica's state had at a position. Call it on the apply lane, so that no further
     * snapshot begins.
     *
     * @param filter sees each batch before the state does
     */
    public void replay(StateMachine state, long position, UnaryOperator<List<Decision>> filter) throws IOException {
        List<Optional<SnapshotInfo>> before = snapshots();
        try {
            replayOnce(state, position, filter);
        } catch (IOException | RuntimeException e) {
            if (snapshots().equals(before)) {
                throw e;
            }
            // A snapshot that was being written has replaced the one before, and the log behind it.
            replayOnce(state, position, filter);
        }
    }

    private List<Optional<SnapshotInfo>> snapshots() {
        return factory.stores().runningLogs().stream().map(this::snapshotOf).toList();
    }

    private Optional<SnapshotInfo> snapshotOf(RunningLog log) {
        return factory.stores().snapshotOf(log.generation());
    }

    private void replayOnce(StateMachine state, long position, UnaryOperator<List<Decision>> filter)
            throws IOException {
        List<RunningLog> logs = factory.stores().runningLogs();
        int first = logs.size() - 1;
        while (first > 0 && snapshotOf(logs.get(first)).isEmpty()) {
            first--;
        }
        long reached = restore(state, logs.get(first), position);

        for (int i = first; i < logs.size() && reached < position; i++) {
            RunningLog log = logs.get(i);
            long end = i + 1 < logs.size()
                    ? Math.min(position, logs.get(i + 1).generation().start())
                    : position;
            // The log of a restored generation has nothing but the seals that end it.
            if (!log.generation().isRestored()) {
                GenerationMachine machine =
                        new GenerationMachine(state, log.generation(), Survivors.IGNORED, state.lastApplied());
                log.forEachBatch(reached, end, formatOf(log), batch -> ShortBatch.replay(machine, filter.apply(batch)));
            }
            reached = end;
        }
    }

    /** Returns the position of the snapshot; 0 if there is none. */
    private long restore(StateMachine state, RunningLog log, long positionMax) throws IOException {
        Generation generation = log.generation();
        SnapshotInfo snapshot = snapshotOf(log).orElse(null);
        if (snapshot == null ? generation.number() > 0 : snapshot.position() > positionMax) {
            throw new IOException("the replica has no snapshot up to position " + positionMax);
        }
        if (snapshot == null) {
            return 0;
        }
        try (InputStream in = factory.stores().snapshots(generation).open(snapshot)) {
            GenerationMachine.restore(state, generation, snapshot.position(), in);
        }
        return snapshot.position();
    }

    private LogFormat formatOf(RunningLog log) {
        return Survivors.format(factory.provider(log.generation().engine()));
    }
}
