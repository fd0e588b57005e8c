package io.quorate.kv.state;

import io.quorate.kv.KvLimits;
import io.quorate.kv.program.KvProgram;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;

/** Creates each {@link ProgramRun}, with its clock and its random numbers. */
final class RunFactory {

    private volatile long timeOffsetMillis;

    /** Used by the applying thread only; a query takes it from the state that it reads. */
    private long restoredVersion;

    void setRestoredVersion(long version) {
        restoredVersion = version;
    }

    /** Sets how far the group's time is ahead of Unix time, for all later runs. */
    void setTimeOffset(long millis) {
        timeOffsetMillis = millis;
    }

    /** Creates a run of a program as part of a command. It has the same result on every replica. */
    ProgramRun ofCommand(KvProgram program, Draft draft, long version, long groupMillis, KvLimits limits) {
        RunClock clock = new RunClock(groupMillis, 0, timeOffsetMillis);
        return new ProgramRun(program, draft, clock, version, restoredVersion, limits, random(version));
    }

    /** Creates a read-only run of a program, for a query on this node. */
    ProgramRun ofQuery(KvProgram program, StateView state, long nodeMillis, KvLimits limits) {
        RunClock clock = new RunClock(state.meta().common().nowMillis(), nodeMillis, timeOffsetMillis);
        return new ProgramRun(
                program,
                Draft.ofQuery(state),
                clock,
                state.version(),
                state.meta().common().numbering().restoredVersion(),
                limits,
                ThreadLocalRandom.current());
    }

    /**
     * The random numbers of a call. Java specifies the algorithm of {@link Random}, so all replicas get the same ones.
     * Consecutive seeds give similar first numbers, so the seed is mixed.
     */
    private static Random random(long version) {
        long spread = version * 0x9E3779B97F4A7C15L;
        return new Random(spread ^ (spread >>> 29));
    }
}
