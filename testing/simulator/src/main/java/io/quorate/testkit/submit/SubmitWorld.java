package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.Membership;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.OpenParts;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One simulated world whose clients submit commands at all nodes. Get it from {@link StateMachineCheck#world}, pass it
 * to {@link io.quorate.testkit.sim.Simulation#running}, and close it afterwards.
 *
 * <p>Depending on the seed, the third node's wall clock is days ahead or behind, or all clocks jump ahead so that the
 * sessions expire. They may also leap past the timers of the state machine.
 */
public final class SubmitWorld implements SimServer, AutoCloseable {

    static final long START_MILLIS = 1_700_000_000_000L;
    static final EngineLimits ENGINE_LIMITS = new EngineLimits(4_000, 256, 1 << 20, 256, Duration.ofSeconds(2));
    static final SubmitLimits LIMITS = SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(2));

    private static final long JUMP_MILLIS = TimeUnit.DAYS.toMillis(2);
    private static final long JUMP_AT_MILLIS = 2_000;
    private static final long LEAP_EVERY_MILLIS = 1_000;

    private enum Clocks {
        RIGHT,
        THIRD_AHEAD,
        THIRD_BEHIND,
        ALL_JUMP
    }

    private final Subject<?> subject;
    private final Clocks clocks;
    private final boolean leapsToTimers;
    private final Commands commands;
    private final Executions executions;
    private final Requests requests;
    private final PositionCheck positions;
    private final FeedReaders<Executions.Step> feeds;
    private final Set<String> happened = new TreeSet<>();
    private final List<SubmittingProcess> processes = new ArrayList<>();
    private final List<Runnable> closers = new ArrayList<>();
    private @Nullable SimHost anyHost;
    private boolean hasFeedOnDisk;
    private long leaptMillis;
    private long nextLeapAtMillis = LEAP_EVERY_MILLIS;

    SubmitWorld(Subject<?> subject, long seed, boolean leapsToTimers) {
        this.subject = subject;
        this.clocks = Clocks.values()[new SimRandom(seed).split("clocks").below(Clocks.values().length)];
        this.leapsToTimers = leapsToTimers;
        this.commands = new Commands(subject);
        this.executions = new Executions(commands, this::fail);
        // Use no idempotency keys if all clocks jump: the keys would expire, so a repeated request
        // would correctly be applied again.
        this.requests = new Requests(commands, executions, clocks != Clocks.ALL_JUMP && !leapsToTimers);
        this.positions = new PositionCheck(executions, this::fail);
        this.feeds = new FeedReaders<>(positions, Executions.Step.after(0), happened::add);
    }

    private void fail(String rule) {
        Objects.requireNonNull(anyHost).fail(rule);
    }

    @Override
    public StateMachine newMachine() {
        return ReplicaSessions.withSessions(probeWithSnapshots(subject));
    }

    private <S extends StateMachine> StateMachine probeWithSnapshots(Subject<S> typed) {
        SnapshotCheck<S> snapshots = new SnapshotCheck<>(typed, this::fail);
        closers.add(snapshots::close);
        return owned(Probe.of(typed, 0, executions, snapshots));
    }

    private StateMachine owned(StateMachine machine) {
        closers.add(machine::close);
        return machine;
    }

    @Override
    public Instance boot(SimHost host) {
        anyHost = host;
        Probe<?> probe = Probe.of(subject, host.id().value(), executions, null);
        EngineContext context = host.context(owned(probe), ENGINE_LIMITS);
        ReplicaSessions sessions = new ReplicaSessions(context, LIMITS, host.lanes(), () -> wallMillis(host));
        SubmittingProcess process = new SubmittingProcess(
                host, sessions, requests, new PositionReader(host, sessions, requests, positions, feeds));
        processes.add(process);
        return hasFeedOnDisk ? new FeedOnDisk(host, context, sessions, process, feeds) : process;
    }

    /**
     * Gives the replicas feeds on their disks, which they complete from each other. Internal.
     *
     * @hidden
     */
    public void keepFeedsOnDisk() {
        hasFeedOnDisk = true;
    }

    private long wallMillis(SimHost host) {
        boolean isThird = host.id().value() == 3;
        long error = switch (clocks) {
            case RIGHT -> 0;
            case THIRD_AHEAD -> isThird ? JUMP_MILLIS : 0;
            case THIRD_BEHIND -> isThird ? -JUMP_MILLIS : 0;
            case ALL_JUMP -> host.worldMillis() >= JUMP_AT_MILLIS ? JUMP_MILLIS : 0;
        };
        return START_MILLIS + host.worldMillis() + error + leap(host);
    }

    /** How far all clocks have leapt so that timers fire. */
    private long leap(SimHost host) {
        if (leapsToTimers && host.worldMillis() >= nextLeapAtMillis && !host.haveFaultsStopped()) {
            nextLeapAtMillis = host.worldMillis() + LEAP_EVERY_MILLIS;
            leaptMillis += executions.longestTimer().toMillis();
        }
        return leaptMillis;
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public boolean isOnDisk() {
        return subject.machines() instanceof StoreFolders;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        return commands.draw(Executions.PROPOSED, random);
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }

    @Override
    public Optional<String> pendingGoal() {
        return processes.stream()
                .flatMap(process -> process.members().stream())
                .max(Comparator.comparingLong(Membership::version))
                .flatMap(members -> processes.stream()
                        .flatMap(process -> process.pendingGoal(members).stream())
                        .findFirst());
    }

    /** The number of submitted commands whose results have reached their clients. */
    public int results() {
        return requests.results();
    }

    /**
     * The names of what the readers of the feed have met. Internal.
     *
     * @hidden
     */
    public Set<String> feedCases() {
        return Set.copyOf(happened);
    }

    /** Closes the application's state machines, and deletes the folders that they were given. */
    @Override
    public void close() {
        closers.forEach(Runnable::run);
        if (subject.machines() instanceof StoreFolders<?> folders) {
            OpenParts.closeAll(folders);
        }
    }
}
