package io.quorate.bench.engine;

import io.quorate.api.Bytes;
import io.quorate.api.TypedStateMachine;
import io.quorate.bench.load.BytesCodec;
import io.quorate.bench.load.Threads;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A state machine that returns each command as its result. Its only state is the number of commands. If a command has a
 * cost, it sleeps rather than computes, so that replicas on one machine do not slow each other down.
 */
final class EchoMachine extends TypedStateMachine<Bytes, Bytes> {

    private static final long OVERSLEPT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    private final long costNanos;
    private long count;

    /** The next commands make up for this, so that the mean cost is exact. */
    private long oversleptNanos;

    EchoMachine(Duration cost) {
        super(new BytesCodec(), new BytesCodec());
        this.costNanos = cost.toNanos();
    }

    @Override
    protected Bytes execute(Bytes command) {
        if (costNanos > 0) {
            long due = System.nanoTime() + costNanos - oversleptNanos;
            Threads.parkUntil(due);
            oversleptNanos = Math.min(System.nanoTime() - due, OVERSLEPT_NANOS_MAX);
        }
        count++;
        return command;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(count);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        count = in.readLong();
    }
}
