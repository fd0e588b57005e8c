package io.quorate.bench.transport;

import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import java.time.Duration;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** An {@link EchoLink} as the target of a load. One operation sends a batch and waits for all of it. */
final class EchoTarget implements Target {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final TransportReport.Case measured;
    private final EchoLink link;
    private final ChildJvm child;
    private final int batch;
    private final Load.Call[] calls;

    /** For each slot, the number of envelopes that have not come back yet. */
    private final int[] missing;

    private final IntConsumer sender;

    EchoTarget(TransportReport.Case measured, EchoLink link, ChildJvm child) {
        this.measured = measured;
        this.link = link;
        this.child = child;
        this.batch = measured.load().batch();
        this.calls = new Load.Call[measured.load().slots()];
        this.missing = new int[calls.length];
        this.sender = link.prepare(measured.load(), this::echoed);
    }

    @Override
    public @Nullable Outcome begin(Load.Call call) {
        calls[call.slot()] = call;
        missing[call.slot()] = batch;
        sender.accept(call.slot());
        return null;
    }

    private void echoed(int slot, int envelopes) {
        missing[slot] -= envelopes;
        if (missing[slot] < 0) {
            throw new IllegalStateException("more of slot " + slot + " came back than was sent");
        }
        if (missing[slot] == 0) {
            calls[slot].complete(Outcome.DONE);
        }
    }

    /** A timeout is needed, since a batch never completes if the transport drops an envelope. */
    @Override
    public Duration timeout() {
        return TIMEOUT;
    }

    @Override
    public long cpuNanos() {
        return ChildJvm.parentCpuNanos() + child.cpuNanos();
    }

    @Override
    public String describe() {
        return measured + ": " + link.describe() + "; last output of the echoes: " + child.lastOutput();
    }
}
