package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.support.OpenParts;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs three replicas of an application's state machine in the simulator, under crashes, partitions and lost messages.
 * It needs {@code simulator-raft} or {@code simulator-paxos} on the class path.
 *
 * <pre>{@code
 * StateMachineCheck.of(Counter::new, random -> random.nextLong(100)).check();
 * }</pre>
 *
 * <p>The check fails if replicas differ in a result, a field, a timer or their
 * {@linkplain io.quorate.api.CanonicalState canonical form} after the same commands, or a snapshot does not restore
 * every field. Mark fields that are not part of the state {@code transient}, or say what to compare with
 * {@link #comparing}. Commands may have up to 3,900 bytes, and the check fails if their constructor changes them each
 * time it runs.
 *
 * <p>It also fails at an exception that may be the trouble of one machine, such as an {@link Error} or an
 * {@link java.io.IOException}. A running group {@linkplain io.quorate.api.FailedCommands rejects} such a command, but
 * only when it has heard from every member. To reject a command on purpose, throw another exception.
 *
 * <p>Each replica has its own clocks, which are decades apart: {@code System.currentTimeMillis} and {@code nanoTime},
 * and all of {@code java.time}, {@code Date} and {@code Calendar}. It also has its own order of {@code Set.of} and
 * {@code Map.of}. For that, the check loads an agent into the JVM, of which Java warns unless
 * {@code -XX:+EnableDynamicAgentLoading} is set. Other threads and the rest of the test keep the real time. In half of
 * the simulations, the group's time leaps ahead, so that timers of up to ten years fire.
 *
 * <p>The check sees only what the drawn commands bring about. It does not find:
 *
 * <ul>
 *   <li>a clock that is read on another thread, in native code, by a database server, or through a method reference to
 *       {@code System} that was created before the JVM's first check;
 *   <li>a value that a static field takes once, such as the time of the start;
 *   <li>the order of a {@code HashMap} or {@code HashSet} of enums, which differs between JVMs; use an {@code EnumMap}
 *       or {@code EnumSet};
 *   <li>a dependence on the default time zone, the locale, or the environment.
 * </ul>
 *
 * <p>{@link #upgrade} checks a rolling upgrade from one class to the next.
 *
 * @param <S> the state machine's class
 */
public final class StateMachineCheck<S extends StateMachine> {

    private static final int DEFAULT_WORLDS = 10;
    private static final int COMMAND_BYTES_MAX = 3_900;
    private static final SimRequest THREE_NODES = new SimRequest(3, null, null);

    /** Replicas notice a leap of their clocks when they compare them, which is every 5 seconds. */
    private static final SimRequest WITH_TIMERS = new SimRequest(3, null, Duration.ofSeconds(12));

    private final Subject<S> subject;

    private StateMachineCheck(Subject<S> subject) {
        this.subject = subject;
    }

    /**
     * A check of a typed state machine.
     *
     * @param machines creates an empty state machine, for each boot of a replica
     * @param commands draws a command, using only the given generator
     */
    public static <C, S extends TypedStateMachine<C, ?>> StateMachineCheck<S> of(
            Supplier<S> machines, Function<Random, ? extends C> commands) {
        S encoder = machines.get();
        return drawing(machines, commands.andThen(command -> encoded(encoder, command)));
    }

    /**
     * A check of a state on disk. A crash takes the store back to an earlier commit, as if the later ones had not been
     * synced. Replicas are compared by the store's canonical form, and by the fields of the state machine, which should
     * have none.
     *
     * @param machines opens a state machine in a new, empty folder, which the check deletes. If the group begins with
     *     data, such as a schema, it puts those there first
     * @param commands draws a command, using only the given generator
     */
    public static <C, S extends TransactionalStateMachine<C, ?, ?>> StateMachineCheck<S> onDisk(
            Opener<S> machines, Function<Random, ? extends C> commands) {
        StoreFolders<S> folders = new StoreFolders<>(machines);
        S encoder = folders.get();
        OpenParts.closeAll(encoder, folders);
        return drawing(folders, commands.andThen(command -> encoded(encoder, command)));
    }

    /**
     * Opens a state machine on disk.
     *
     * @param <S> its class
     */
    @FunctionalInterface
    public interface Opener<S> {
        S open(Path folder) throws Exception;
    }

    /**
     * Like {@link #of}, but for any state machine, with commands as bytes. If the state is on disk, give each machine a
     * new folder, and use {@link #comparing} to say what to compare.
     */
    public static <S extends StateMachine> StateMachineCheck<S> ofBytes(
            Supplier<S> machines, Function<Random, Bytes> commands) {
        return drawing(machines, commands.andThen(command -> checked(command, command)));
    }

    /**
     * A check of a rolling upgrade from one class of a typed state machine to the next, and back. The classes share
     * only bytes, so each may have its own types of commands and results.
     *
     * @param oldCode creates an empty state machine of the release that runs today
     * @param newCode creates an empty state machine of the next release
     * @param oldCommands draws a command of the old code, using only the given generator. These stand for the old log
     *     and the old clients, so they should be of every kind
     * @param newCommands draws a command of the new code, among them those that are new
     */
    public static <B, C, O extends TypedStateMachine<B, ?>, N extends TypedStateMachine<C, ?>>
            UpgradeCheck<O, N> upgrade(
                    Supplier<O> oldCode,
                    Supplier<N> newCode,
                    Function<Random, ? extends B> oldCommands,
                    Function<Random, ? extends C> newCommands) {
        return new UpgradeCheck<>(
                Upgrade.<O, N>of(_ -> oldCode.get(), _ -> newCode.get(), false, oldCommands, newCommands));
    }

    /**
     * As {@link #upgrade}, for a state on disk, with the migrations of its store.
     *
     * @param oldCode opens a state machine in a new, empty folder, which the check deletes. If the group begins with
     *     data, it puts those there first
     * @param newCode opens a state machine in a folder that the old code has left, as an upgraded replica does
     */
    public static <B, C, O extends TransactionalStateMachine<B, ?, ?>, N extends TransactionalStateMachine<C, ?, ?>>
            UpgradeCheck<O, N> upgradeOnDisk(
                    Opener<O> oldCode,
                    Opener<N> newCode,
                    Function<Random, ? extends B> oldCommands,
                    Function<Random, ? extends C> newCommands) {
        return new UpgradeCheck<>(Upgrade.of(oldCode, newCode, true, oldCommands, newCommands));
    }

    private static <S extends StateMachine> StateMachineCheck<S> drawing(
            Supplier<S> machines, Function<Random, Subject.Command> commands) {
        return new StateMachineCheck<>(new Subject<>(machines, machine -> machine, commands, true));
    }

    private static <C> Subject.Command encoded(AbstractTypedStateMachine<C, ?> machine, C value) {
        Bytes command = machine.encodeCommand(value);
        Optional<String> change = Commands.changeByDecoding(TypedAccess.commandsOf(machine), command);
        if (change.isPresent()) {
            throw new AssertionError(
                    "each decoding changes the command %s further: %s. A constructor runs again at each replica, so let it keep the values that it has made"
                            .formatted(StateFields.show(value), change.get()));
        }
        return checked(value, command);
    }

    static Subject.Command checked(Object value, Bytes command) {
        if (command.size() > COMMAND_BYTES_MAX) {
            throw new ConsensusError.TooLarge("a simulated command", command.size(), COMMAND_BYTES_MAX).asException();
        }
        return new Subject.Command(value, command);
    }

    /** Returns this check, comparing what {@code view} returns instead of the state machine's fields. */
    public StateMachineCheck<S> comparing(Function<? super S, ?> view) {
        return new StateMachineCheck<>(subject.withView(view));
    }

    /**
     * Returns this check with the real clock and one order of sets for all replicas, and without an agent. Use it if a
     * library below the state machine cannot bear a wrong clock.
     */
    public StateMachineCheck<S> withOneClock() {
        return new StateMachineCheck<>(subject.withoutSkew());
    }

    /** Runs ten simulations, each with its own seed; see {@link #check(long, int)}. */
    public void check() {
        check(1, DEFAULT_WORLDS);
    }

    /**
     * Runs one simulation for each of {@code count} seeds from {@code firstSeed} on, taking the engines in turn.
     *
     * @throws AssertionError at the first simulation that breaks a rule, with its seed and the rule
     */
    public void check(long firstSeed, int count) {
        requireWorlds(count);
        List<SimulatedEngine> engines = engines();
        boolean mayHaveTimers = declaresVersion();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            SimulatedEngine engine = engines.get(Math.floorMod(seed, engines.size()));
            // Engines take turns by the seed, and each must meet both kinds of world.
            boolean leaps = mayHaveTimers && Math.floorMod(seed, 4) < 2;
            try (SubmitWorld world = new SubmitWorld(subject, seed, leaps)) {
                Optional<String> failure = engine.simulation(seed, leaps ? WITH_TIMERS : THREE_NODES)
                        .running(() -> world)
                        .run(seed)
                        .failure();
                if (failure.isPresent()) {
                    throw new AssertionError("seed " + seed + ": " + failure.get());
                }
            }
        }
    }

    static void requireWorlds(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a check of " + count + " worlds proves nothing; it needs at least 1");
        }
    }

    private boolean declaresVersion() {
        try (S machine = subject.machines().get()) {
            return machine instanceof VersionedStateMachine versioned && versioned.stateMachineVersion() > 0;
        }
    }

    static List<SimulatedEngine> engines() {
        List<SimulatedEngine> engines =
                Providers.ofType("simulated engine", SimulatedEngine.class).all();
        if (engines.isEmpty()) {
            throw new IllegalStateException(
                    "no engine can be simulated; add simulator-raft or simulator-paxos to the tests' dependencies");
        }
        return engines;
    }

    /**
     * The state machine and its clients for one seed, to run in a {@link io.quorate.testkit.sim.Simulation} that the
     * caller sets up. Its replicas share {@linkplain #withOneClock one clock}.
     */
    public SubmitWorld world(long seed) {
        return new SubmitWorld(subject.withoutSkew(), seed, false);
    }
}
