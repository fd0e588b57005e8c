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
    private final LongSupplier groupMillis;
    private final long startedNanos;
    private final Durations steps = new Durations();
    private volatile boolean isApplying;
    private long stepStartNanos;
    private long commandStartNanos;

    /** @param groupMillis the present time, as the group's commands count it */
    ApplyTimer(SlowCommands culprits, LongSupplier nanoTime, LongSupplier groupMillis) {
        this.culprits = culprits;
        this.nanoTime = nanoTime;
        this.groupMillis = groupMillis;
        this.startedNanos = nanoTime.getAsLong();
    }

    @Override
    public void onBegin() {
        isApplying = true;
        stepStartNanos = nanoTime.getAsLong();
        commandStartNanos = stepStartNanos;
    }

    @Override
    public void onApplied(long position, KvCommand command, KvOutcome outcome) {
        long now = nanoTime.getAsLong();
        if (now - commandStartNanos >= CULPRIT_NANOS_MIN && !isFromBeforeStart(command, now)) {
            culprits.report(position, command.action(), outcome, now - commandStartNanos);
            now = nanoTime.getAsLong();
        }
        commandStartNanos = now;
    }

    /**
     * Whether the replica replays a command, or catches up on it. The group has long applied such a command, and it is
     * slow here because the process is cold.
     */
    private boolean isFromBeforeStart(KvCommand command, long now) {
        return command.timeMillis() < groupMillis.getAsLong() - TimeUnit.NANOSECONDS.toMillis(now - startedNanos);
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
