package io.quorate.testkit.sim;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state that all parts of one simulated run share: virtual time, the trace, the statistics, and the first violation
 * of a safety or liveness rule.
 */
final class World {

    final SimRandom random;
    final Swarm swarm;
    final SimTimeline timeline;
    final Trace trace;
    final SimStats stats = new SimStats();

    /** Checks the replicas of a {@link SimApplication}; null if the nodes run none. */
    final @Nullable ApplicationCheck application;

    private @Nullable String failure;
    private @Nullable Throwable cause;

    /** The ordered links of this world; null if it has the hostile network. */
    @Nullable
    SimLinks links;

    /** Whether the processes that boot from now on have {@link SimDigests}. */
    boolean comparesStates;

    /** How long a state machine takes for one command. */
    long commandNanos;

    /** The padding that snapshots get from now on, besides a random one. */
    int snapshotBytes;

    /** The mean time of a task on a lane. */
    long taskNanos;

    World(SimOptions options, long seed, int traceLines) {
        this(options, seed, traceLines, null);
    }

    World(SimOptions options, long seed, int traceLines, @Nullable SimApplication running) {
        random = new SimRandom(seed);
        swarm = new Swarm(options, random.split("swarm"));
        taskNanos = swarm.taskNanos;
        timeline = new SimTimeline(random.split("ties"));
        trace = new Trace(timeline, swarm.nodes, traceLines);
        application = running == null ? null : new ApplicationCheck(this, running);
    }

    /**
     * Reports that the run has violated a safety or liveness rule, described by {@code rule}. Only the first violation
     * is kept, and the run stops after the current event.
     */
    void fail(String rule, @Nullable Throwable reason) {
        if (failure == null) {
            failure = rule;
            cause = reason;
            trace.log(-1, "BROKEN: " + rule);
        }
    }

    void fail(String rule) {
        fail(rule, null);
    }

    /** Runs the events up to {@code time}, or until a rule is broken. */
    void runUntil(long time) {
        while (timeline.nextTime() <= time && !isBroken()) {
            stats.count(Metric.EVENTS);
            timeline.runNext();
        }
        if (!isBroken()) {
            timeline.idleUntil(time);
        }
    }

    /** Completes the statistics, and returns the result of the run. */
    SimReport report(long seed, Stopwatch watch) {
        stats.finish(timeline.now(), watch.realNanos(), watch.cpuNanos());
        return new SimReport(
                seed, trace.hash(), stats, Optional.ofNullable(failure).map(this::withTime), trace.lines());
    }

    private String withTime(String rule) {
        return String.format(
                Locale.ROOT,
                "%s (at %.6f ms; %s%s)",
                rule,
                timeline.now() / 1e6,
                swarm,
                links == null ? "" : "; " + links);
    }

    boolean isBroken() {
        return failure != null;
    }

    @Nullable
    String failure() {
        return failure;
    }

    @Nullable
    Throwable cause() {
        return cause;
    }
}
