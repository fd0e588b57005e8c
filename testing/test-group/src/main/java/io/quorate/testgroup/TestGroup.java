package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ConsensusError;
import io.quorate.api.GroupAdmin;
import io.quorate.api.GroupContext;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.TypedGroup;
import io.quorate.api.TypedReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A group of real replicas in memory, for the tests of an application.
 *
 * <pre>{@code
 * try (var group = TestGroup.of(Seats::new)) {
 *     group.client().submit(new Request(HOLD, "A1", 900)).toCompletableFuture().join();
 *     group.stop(group.leader());
 *     group.advance(Duration.ofMinutes(15));
 *     boolean isFree = group.read(seats -> seats.isFree("A1"));
 *     assertTrue(isFree);
 * }
 * }</pre>
 *
 * <p>In a field with {@link RegisterExtension}, the group starts before each test and closes after it; in a static
 * field, it does so once for the class. Otherwise it starts at its first use, and the test must {@link #close} it.
 * Groups share nothing, so their tests can run in parallel.
 *
 * <p>The group's time stands still between the calls of {@link #advance}.
 *
 * <p>A replica is <em>reachable</em> unless it is stopped, is isolated or has failed. While most replicas are
 * reachable, each method that changes the group returns once the group has <em>settled</em>: it has a leader, all due
 * timers have fired, and each reachable replica has applied all that is committed. If a wait takes more than 30 s, not
 * counting pauses of the process, the method throws an {@link AssertionError} with the status of each replica.
 *
 * <p>Thread-safe.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 * @param <S> the type of the state machine
 */
public final class TestGroup<C, R, S extends AbstractTypedStateMachine<C, R>>
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {

    /**
     * Creates the state machine of one replica, at each of its starts.
     *
     * @param <S> the type of the state machine
     */
    @FunctionalInterface
    public interface Factory<S> {

        /**
         * Creates a new state machine.
         *
         * @param folder this replica's own temporary folder, which exists, and keeps its files over a restart
         */
        S create(Path folder) throws Exception;
    }

    private final Factory<? extends S> factory;
    private final Plan plan = new Plan();
    private final Client<C, R> client = new Client<>(() -> trial().calls());

    /** The IDs of the classes and tests that JUnit runs with this group at present. */
    private final Set<String> users = new HashSet<>();

    /** Null before the start. */
    private volatile @Nullable Trial<C, R, S> trial;

    private TestGroup(Factory<? extends S> factory) {
        this.factory = factory;
    }

    /**
     * A group of three replicas with a state in memory, on the only engine of the class path.
     *
     * @param states creates a new, empty state machine for each start of a replica. The group closes it after that
     *     replica
     */
    public static <C, R, S extends AbstractTypedStateMachine<C, R>> TestGroup<C, R, S> of(
            Callable<? extends S> states) {
        return new TestGroup<>(_ -> states.call());
    }

    /** As {@link #of}, for a state on disk. The group deletes the folders at its end. */
    public static <C, R, S extends AbstractTypedStateMachine<C, R>> TestGroup<C, R, S> onDisk(
            Factory<? extends S> states) {
        return new TestGroup<>(states);
    }

    // ---- before the start ----

    /** Selects the engine, such as {@code raft} or {@code paxos}. */
    public TestGroup<C, R, S> engine(String name) {
        return engine(name, Map.of());
    }

    /** Selects the engine, with settings. They override the timeouts that the group chooses for Quorate's engines. */
    public TestGroup<C, R, S> engine(String name, Map<String, String> settings) {
        return choose(() -> plan.setEngine(name, settings));
    }

    /** Sets the number of replicas, from 1 to 9. Their IDs count from 1. */
    public TestGroup<C, R, S> size(int replicas) {
        return choose(() -> plan.setSize(replicas));
    }

    /** Sets the group's time at its start. By default, that is the time of this machine. */
    public TestGroup<C, R, S> startingAt(Instant time) {
        return choose(() -> plan.setStart(time));
    }

    /**
     * Sets how long a call of the {@link #client} waits while too few replicas are reachable, 10 s by default. It then
     * fails with {@link ConsensusError.Timeout}. With zero, it fails at once. Calls at other times are not affected, so
     * a short timeout is safe on a slow machine.
     */
    public TestGroup<C, R, S> outageTimeout(Duration timeout) {
        return choose(() -> plan.setOutageTimeout(timeout));
    }

    /**
     * Adjusts the builder at each start of a replica, as for limits or listeners. The transport and the storage remain
     * the group's.
     */
    public TestGroup<C, R, S> configure(Consumer<ReplicaBuilder> adjustment) {
        return choose(() -> plan.addAdjustment(adjustment));
    }

    private synchronized TestGroup<C, R, S> choose(Runnable choice) {
        if (trial != null) {
            throw new IllegalStateException("the test group has started; make this choice where you create it");
        }
        choice.run();
        return this;
    }

    // ---- calls and reads ----

    /**
     * The group as a remote client sees it. It applies each command exactly once and in order, whichever replicas are
     * stopped or isolated meanwhile, and its feed goes on too. This method does not start the group, so a field's
     * initializer may call it.
     */
    public TypedGroup<C, R> client() {
        return client;
    }

    /** As {@link #read(NodeId, Function)}, at the {@link #leader}. */
    public <T extends @Nullable Object> T read(Function<? super S, T> query) {
        return read(leader(), query);
    }

    /**
     * Reads the state machine of a running replica, once the group has settled and has applied the commands that the
     * {@link #client} has got so far. If the replica is isolated, or too few are reachable, it is read as it is.
     *
     * @param query runs by the rules of {@link Replica#readWithPosition}; this method throws what it throws
     */
    public <T extends @Nullable Object> T read(NodeId node, Function<? super S, T> query) {
        return trial().read(node, query);
    }

    /** A running replica, for its status, its operations, and calls at exactly this replica. A restart replaces it. */
    public TypedReplica<C, R> replica(NodeId node) {
        return trial().replica(node);
    }

    /** The IDs of all replicas, in order. */
    public List<NodeId> nodes() {
        return trial().ids();
    }

    /**
     * The replica that leads the reachable ones. It goes on leading until the test takes it or its majority away, or
     * transfers leadership.
     *
     * @throws IllegalStateException if too few replicas are reachable
     */
    public NodeId leader() {
        return trial().leader();
    }

    /** The reachable members other than the {@link #leader}, in order. */
    public List<NodeId> followers() {
        return trial().followers();
    }

    // ---- time ----

    /** The group's time, which the next command sees as {@link GroupContext#now}. It counts in milliseconds. */
    public Instant now() {
        return trial().now();
    }

    /**
     * Moves the group's time forward, after the commands that the {@link #client} has got so far. The timers that
     * become due fire in order, including those that they set, and each sees its own due time as
     * {@link GroupContext#now}. No other timer fires. Idempotency keys expire by this time; sessions do not.
     *
     * <p>While too few replicas are reachable, only the time moves. The due timers then fire late, once the group has a
     * leader again.
     */
    public void advance(Duration time) {
        trial().advance(time);
    }

    // ---- faults ----

    /**
     * Stops a replica as a crash does, without a transfer of leadership, and closes its state machine. Its log and its
     * folder remain. Does nothing if it is stopped.
     */
    public void stop(NodeId node) {
        trial().stop(node);
    }

    /**
     * {@linkplain #stop Stops} a replica, and starts it with a new state machine. A state in memory loads the replica's
     * {@link #snapshot}, if it has one, and replays the log after that. An isolated replica stays isolated.
     */
    public void restart(NodeId node) {
        trial().restart(node);
    }

    /** As {@link #restart(NodeId)}, with other code from now on, as in an upgrade or a rollback. */
    public void restart(NodeId node, Callable<? extends S> states) {
        restart(node, _ -> states.call());
    }

    /** As {@link #restart(NodeId, Callable)}, for a state on disk. */
    public void restart(NodeId node, Factory<? extends S> states) {
        trial().restart(node, states);
    }

    /** Makes a running replica take a snapshot, so that its next start needs the state machine's {@code load}. */
    public void snapshot(NodeId node) {
        trial().snapshot(node);
    }

    /** Cuts a replica off from all others and from the {@link #client}, until {@link #heal}. It keeps running. */
    public void isolate(NodeId node) {
        trial().isolate(node);
    }

    /** Connects all isolated replicas again. */
    public void heal() {
        trial().heal();
    }

    /** Waits until a replica has stopped by itself, and returns why. That failure then does not fail the test. */
    public ConsensusError awaitFailure(NodeId node) {
        return trial().awaitFailure(node);
    }

    // ---- the lifecycle ----

    private Trial<C, R, S> trial() {
        Trial<C, R, S> started = trial;
        return started == null ? start() : started;
    }

    private synchronized Trial<C, R, S> start() {
        Trial<C, R, S> started = trial;
        if (started == null) {
            started = Trial.start(plan, factory);
            trial = started;
        }
        return started;
    }

    /**
     * Checks the group, and then releases its replicas, threads and folders, also if the check fails. Does nothing the
     * second time.
     *
     * @throws AssertionError if a replica has failed, or if the states of the running replicas differ or cannot be
     *     written. They are compared as by {@link GroupAdmin#digest}, after a {@link #heal}, if they are a majority
     */
    @Override
    public void close() {
        Trial<C, R, S> started = trial;
        if (started != null) {
            started.close();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        leave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    /** A static field outlives its class's run, so a subclass or a repetition gets a new group. */
    private synchronized void enter(ExtensionContext context) {
        Trial<C, R, S> earlier = trial;
        if (users.isEmpty() && earlier != null && earlier.isClosed()) {
            trial = null;
        }
        start();
        users.add(context.getUniqueId());
    }

    private synchronized void leave(ExtensionContext context) {
        users.remove(context.getUniqueId());
        if (users.isEmpty()) {
            close();
        }
    }
}
