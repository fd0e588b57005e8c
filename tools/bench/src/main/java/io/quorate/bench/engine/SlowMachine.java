package io.quorate.bench.engine;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import io.quorate.bench.load.Threads;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A state machine that takes a fixed time for each command, and returns it as its result. It sleeps
 * rather than computes, so that replicas on one machine do not slow each other down.
 */
final class SlowMachine extends TypedStateMachine<byte[], byte[]> {

    private static final Codec<byte[]> BYTES = Codec.of(bytes -> bytes, bytes -> bytes);
    private static final long OVERSLEPT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    private final long costNanos;

    /** The next commands make up for this, so that the mean cost is exact. */
    private long oversleptNanos;

    SlowMachine(Duration cost) {
        super(BYTES, BYTES);
        this.costNanos = cost.toNanos();
    }

    @Override
    protected byte[] execute(byte[] command) {
        long due = System.nanoTime() + costNanos - oversleptNanos;
        Threads.parkUntil(due);
        oversleptNanos = Math.min(System.nanoTime() - due, OVERSLEPT_NANOS_MAX);
        return command;
    }

    @Override
    protected void save(DataOutputStream out) {}

    @Override
    protected void load(DataInputStream in) {}
}
