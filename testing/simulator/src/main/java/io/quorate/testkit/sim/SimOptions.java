package io.quorate.testkit.sim;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The options for the worlds (simulated runs) that a simulation creates.
 *
 * @param nodesMin the smallest number of nodes in a cluster
 * @param nodesMax the largest number of nodes in a cluster
 * @param faults the faults that may occur
 * @param turmoil the length of the phase in which faults occur
 * @param convergence how long the cluster may take, after the faults stop, until all pending operations have completed
 *     and all nodes agree
 * @param tick the time between two ticks of a core
 * @param operationsPerSecond roughly how many operations clients try
 * @param segmentBytes the size of a segment of the write-ahead log
 * @param operated whether an operator changes members and transfers leadership
 * @param leases whether clients also read under leases
 * @param harsh whether every world has all of {@code faults}, at their highest rates
 */
public record SimOptions(
        int nodesMin,
        int nodesMax,
        Set<Fault> faults,
        Duration turmoil,
        Duration convergence,
        Duration tick,
        int operationsPerSecond,
        int segmentBytes,
        boolean operated,
        boolean leases,
        boolean harsh) {

    /** The largest possible cluster. */
    public static final int NODES_MAX = 15;

    /**
     * Up to five nodes, the {@linkplain Fault#usual usual faults}, a fault phase of 5 s, and 50 operations a second.
     */
    public static final SimOptions DEFAULT = new SimOptions(
            1,
            5,
            Fault.usual(),
            Duration.ofSeconds(5),
            Duration.ofSeconds(60),
            Duration.ofMillis(10),
            50,
            1 << 14,
            false,
            false,
            false);

    public SimOptions {
        if (nodesMin < 1 || nodesMax < nodesMin || nodesMax > NODES_MAX) {
            throw new IllegalArgumentException(
                    "nodes from " + nodesMin + " to " + nodesMax + " are not within 1 to " + NODES_MAX);
        }
        if (turmoil.isNegative() || convergence.isNegative() || tick.toNanos() < 1) {
            throw new IllegalArgumentException(
                    "durations must not be negative: " + turmoil + ", " + convergence + ", " + tick);
        }
        if (operationsPerSecond < 1) {
            throw new IllegalArgumentException("operationsPerSecond " + operationsPerSecond + " is below 1");
        }
        EnumSet<Fault> sorted = EnumSet.noneOf(Fault.class);
        sorted.addAll(faults);
        faults = Collections.unmodifiableSet(sorted);
    }

    /** The same options with other faults. */
    public SimOptions withFaults(Set<Fault> others) {
        return with(copy -> copy.faults = others);
    }

    /** The same options with {@link Fault#DISTANCE} among their faults. */
    public SimOptions withDistance() {
        Set<Fault> more = EnumSet.of(Fault.DISTANCE);
        more.addAll(faults);
        return withFaults(more);
    }

    /** The same options with a longer or shorter fault phase. */
    public SimOptions withTurmoil(Duration other) {
        return with(copy -> copy.turmoil = other);
    }

    /** The same options with another time between two ticks. */
    public SimOptions withTick(Duration other) {
        return with(copy -> copy.tick = other);
    }

    /** The same options with clusters of {@code min} to {@code max} nodes. */
    public SimOptions withNodes(int min, int max) {
        return with(copy -> {
            copy.nodesMin = min;
            copy.nodesMax = max;
        });
    }

    /** The same options with more or fewer operations. */
    public SimOptions withOperationsPerSecond(int other) {
        return with(copy -> copy.operationsPerSecond = other);
    }

    /** The same options with larger or smaller segments of the write-ahead log. */
    public SimOptions withSegmentBytes(int other) {
        return with(copy -> copy.segmentBytes = other);
    }

    /** The same options with a simulated operator, who changes members and transfers leadership. */
    public SimOptions withOperator() {
        return with(copy -> copy.operated = true);
    }

    /** The same options with clients that also read under leases. */
    public SimOptions withLeases() {
        return with(copy -> copy.leases = true);
    }

    /** The same options with all faults at their highest rates in every world. */
    public SimOptions harshly() {
        return with(copy -> copy.harsh = true);
    }

    private SimOptions with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new SimOptions(
                copy.nodesMin,
                copy.nodesMax,
                copy.faults,
                copy.turmoil,
                convergence,
                copy.tick,
                copy.operationsPerSecond,
                copy.segmentBytes,
                copy.operated,
                copy.leases,
                copy.harsh);
    }

    /** The values of these options that can be changed, as mutable fields. */
    private final class Copy {
        int nodesMin = nodesMin();
        int nodesMax = nodesMax();
        Set<Fault> faults = faults();
        Duration turmoil = turmoil();
        Duration tick = tick();
        int operationsPerSecond = operationsPerSecond();
        int segmentBytes = segmentBytes();
        boolean operated = operated();
        boolean leases = leases();
        boolean harsh = harsh();
    }
}
