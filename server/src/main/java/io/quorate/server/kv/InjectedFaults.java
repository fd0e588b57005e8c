package io.quorate.server.kv;

import io.quorate.kv.Fault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** The faults that a node currently simulates. Thread-safe. */
final class InjectedFaults {

    private record Active(Fault fault, long sinceNanos) {
        boolean isOver(long nowNanos) {
            return nowNanos - sinceNanos >= fault.duration().toNanos();
        }

        boolean concerns(Fault.Operation operation) {
            return fault.on().isPresent()
                    ? fault.on().get() == operation
                    : fault.kind() != Fault.Kind.CONFLICT || operation == Fault.Operation.COMMIT;
        }
    }

    private final LongSupplier nanoTime;
    private final DoubleSupplier chance;
    private final List<Active> active = new CopyOnWriteArrayList<>();

    /**
     * Starts without faults.
     *
     * @param nanoTime the clock, as {@link System#nanoTime}
     * @param chance random numbers from 0 (inclusive) to 1 (exclusive)
     */
    InjectedFaults(LongSupplier nanoTime, DoubleSupplier chance) {
        this.nanoTime = nanoTime;
        this.chance = chance;
    }

    synchronized void set(Fault fault) {
        active.removeIf(earlier ->
                earlier.fault().kind() == fault.kind() && earlier.fault().on().equals(fault.on()));
        if (fault.probability() > 0 && !fault.duration().isZero()) {
            active.add(new Active(fault, nanoTime.getAsLong()));
        }
    }

    /** The fault that hits an operation now, if any. */
    Optional<Fault.Kind> next(Fault.Operation operation) {
        long now = nanoTime.getAsLong();
        active.removeIf(each -> each.isOver(now));
        for (Active each : active) {
            if (each.concerns(operation) && chance.getAsDouble() < each.fault().probability()) {
                return Optional.of(each.fault().kind());
            }
        }
        return Optional.empty();
    }
}
