package io.quorate.server.meter;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.Durations;
import io.quorate.kv.state.ApplyObserver;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Times the applying of commands, and reports those that hold up the others. */
final class ApplyTimer implements ApplyObserver {

    /** Below this, a pause of the process is the likelier cause, however low the threshold is. */
    private static final long CULPRIT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);

    private final SlowCommands culprits;
    private final LongSupplier nanoTime;
    private final Durations steps = new Durations();
    private volatile boolean isApplying;
    private long stepStartNanos;
    private long commandStartNanos;

    ApplyTimer(SlowCommands culprits, LongSupplier nanoTime) {
        this.culprits = culprits;
        this.nanoTime = nanoTime;
    }

    @Override
    public void onBegin() {
        isApplying = true;
        stepStartNanos = nanoTime.getAsLong();
        commandStartNanos = stepStartNanos;
    }

    @Override
    public void onApplied(long position, KvCommand.Action action, KvOutcome outcome) {
        long now = nanoTime.getAsLong();
        if (now - commandStartNanos >= CULPRIT_NANOS_MIN) {
            culprits.report(position, action, outcome, now - commandStartNanos);
            now = nanoTime.getAsLong();
        }
        commandStartNanos = now;
    }

    @Override
    public void onStored() {
        steps.record(nanoTime.getAsLong() - stepStartNanos);
        isApplying = false;
    }

    boolean isApplying() {
        return isApplying;
    }

    /** The times from the first command of a step until its changes were stored. */
    Distribution times() {
        return steps.read();
    }
}
