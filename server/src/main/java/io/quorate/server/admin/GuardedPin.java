package io.quorate.server.admin;

import io.quorate.api.ConsensusError;
import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.program.ProgramContext;
import io.quorate.server.disk.LocalDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The state of an export, which fails its next read once the export is no longer wanted, or the disk has run short. A
 * pinned state keeps what is overwritten on the disk, for as long as a slow receiver likes. An export may still begin
 * on a full disk, as a way to save its data.
 */
final class GuardedPin implements PinnedPrograms {

    private enum Space {
        ENOUGH,
        TIGHT,
        FULL
    }

    private final PinnedPrograms state;
    private final BooleanSupplier isCancelled;
    private final LocalDisk disk;
    private Space best;

    GuardedPin(PinnedPrograms state, BooleanSupplier isCancelled, LocalDisk disk) {
        this.state = state;
        this.isCancelled = isCancelled;
        this.disk = disk;
        this.best = space();
    }

    @Override
    public <T> T read(String program, Function<ProgramContext, T> reader) {
        if (Thread.currentThread().isInterrupted()) {
            throw new ConsensusError.Closed().asException();
        }
        if (isCancelled.getAsBoolean()) {
            throw new UncheckedIOException(new IOException("the receiver has gone"));
        }
        Space now = space();
        if (now.compareTo(best) > 0) {
            throw new UncheckedIOException(
                    new IOException(
                            "this node's disk is running full, and the export keeps old data on it; free space, or try another node"));
        }
        best = now;
        return state.read(program, reader);
    }

    private Space space() {
        if (disk.isFull()) {
            return Space.FULL;
        }
        return disk.isTight() ? Space.TIGHT : Space.ENOUGH;
    }

    @Override
    public long timeMillis() {
        return state.timeMillis();
    }
}
