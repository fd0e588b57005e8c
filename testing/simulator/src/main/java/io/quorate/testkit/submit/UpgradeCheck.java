package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.NamedQuery;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a rolling upgrade of three replicas in the simulator, from one class of a state machine to the next. Under load,
 * it upgrades the replicas one by one, rolls them back, upgrades them again, and then uses the commands of the new
 * version. Get it from {@link StateMachineCheck#upgrade} or {@link StateMachineCheck#upgradeOnDisk}.
 *
 * <pre>{@code
 * StateMachineCheck.upgrade(ShopV1::new, Shop::new, ShopV1::draw, ShopTest::draw).check();
 * }</pre>
 *
 * <p>The check fails if
 *
 * <ul>
 *   <li>the old code cannot decode a command that requires no new version, or a command requires a version that the new
 *       code does not declare;
 *   <li>the old code applies a command that requires the new version, or drops a part of a command;
 *   <li>the new code cannot decode an old command, or encodes it differently;
 *   <li>one class cannot decode the other's result of an old command;
 *   <li>an old command or a timer has another result, leaves another state, or sets other timers in the new code, while
 *       the new version is not in use. Exceptions count as equal if their classes have the same simple name;
 *   <li>one class cannot load the other's snapshot, or loads another state from it;
 *   <li>the new code cannot open the database of the old code, changes it when it opens it, or has a migration that
 *       fails;
 *   <li>it has proved nothing, because no old command, or no command of the new version, was drawn and has succeeded.
 * </ul>
 *
 * <p>The check sees only what the drawn commands bring about. All replicas have the same clock, so check with
 * {@link StateMachineCheck#of} that the new code is deterministic. Immutable.
 *
 * @param <O> the old class
 * @param <N> the new class
 */
public final class UpgradeCheck<O extends AbstractTypedStateMachine<?, ?>, N extends AbstractTypedStateMachine<?, ?>> {

    private static final int WORLDS_IN_MEMORY = 4;
    private static final int WORLDS_ON_DISK = 2;

    /** No disk is lost and no member changes, since an upgrade needs all members. */
    private static final SimOptions OPTIONS = SimOptions.DEFAULT
            .withNodes(UpgradeWorld.NODES, UpgradeWorld.NODES)
            .withFaults(EnumSet.of(Fault.LOSS, Fault.PARTITION, Fault.CRASH, Fault.STATE_LOSS))
            .withTurmoil(Duration.ofSeconds(3))
            .withOperationsPerSecond(10);

    private final Upgrade<O, N> upgrade;
    private final boolean expectsNewCommands;

    UpgradeCheck(Upgrade<O, N> upgrade) {
        this(upgrade, true);
    }

    private UpgradeCheck(Upgrade<O, N> upgrade, boolean expectsNewCommands) {
        this.upgrade = upgrade;
        this.expectsNewCommands = expectsNewCommands;
    }

    /**
     * Returns this check, for a version that no command requires, such as one that only changes the form of snapshots.
     * The check then passes although that version has never come into use.
     */
    public UpgradeCheck<O, N> withoutNewCommands() {
        return new UpgradeCheck<>(upgrade, false);
    }

    /**
     * Returns this check, in which both classes must also answer a query alike after each command, while the new
     * version is not in use.
     *
     * @param query as the callers of the old code have it; both classes declare its name
     * @param arguments draws an argument, using only the given generator
     */
    public <A extends @Nullable Object> UpgradeCheck<O, N> withQuery(
            NamedQuery<A, ?> query, Function<Random, ? extends A> arguments) {
        Function<Random, Upgrade.Argument> encoded = random -> {
            A argument = arguments.apply(random);
            return new Upgrade.Argument(argument, query.arguments().encode(argument));
        };
        return new UpgradeCheck<>(upgrade.withQuery(new Upgrade.Query(query, encoded)), expectsNewCommands);
    }

    /**
     * Returns this check, comparing what the views return instead of the state machines' fields. Each view is compared
     * only with the same view of another state machine of its class, so the two may have different types.
     *
     * @throws IllegalStateException for a state on disk, whose stores are compared whole
     */
    public UpgradeCheck<O, N> comparing(Function<? super O, ?> oldView, Function<? super N, ?> newView) {
        if (upgrade.isOnDisk()) {
            throw new IllegalStateException(
                    "a state on disk needs no view, since only the data of its store are compared");
        }
        return new UpgradeCheck<>(upgrade.withViews(oldView, newView), expectsNewCommands);
    }

    /** Runs four simulations, or two for a state on disk, each with its own seed; see {@link #check(long, int)}. */
    public void check() {
        check(1, upgrade.isOnDisk() ? WORLDS_ON_DISK : WORLDS_IN_MEMORY);
    }

    /**
     * Runs one upgrade for each of {@code count} seeds from {@code firstSeed} on, taking the engines in turn.
     *
     * @throws AssertionError at the first mistake, with the seed, the command, what has differed, and the remedy
     */
    public void check(long firstSeed, int count) {
        StateMachineCheck.requireWorlds(count);
        List<SimulatedEngine> engines = StateMachineCheck.engines();
        UpgradeCoverage coverage = new UpgradeCoverage();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try (Releases releases = new Releases(upgrade)) {
                run(
                        engines.get(Math.floorMod(seed, engines.size())),
                        new UpgradeWorld(upgrade, releases, coverage, seed),
                        seed);
            } catch (UpgradeFault e) {
                throw failure("seed " + seed, e);
            }
        }
        try {
            coverage.check(expectsNewCommands);
        } catch (UpgradeFault e) {
            throw failure(
                    count == 1 ? "seed " + firstSeed : "seeds " + firstSeed + " to " + (firstSeed + count - 1), e);
        }
    }

    private static void run(SimulatedEngine engine, UpgradeWorld world, long seed) {
        Optional<String> failure = engine.simulation(seed, new SimRequest(UpgradeWorld.NODES, "majority", null))
                .withOptions(OPTIONS)
                .withoutRepair()
                .running(() -> world)
                .run(seed)
                .failure();
        if (world.fault().isPresent()) {
            throw world.fault().get();
        }
        if (failure.isPresent()) {
            throw new AssertionError("seed " + seed + ": " + failure.get());
        }
    }

    private static AssertionError failure(String seeds, UpgradeFault fault) {
        return new AssertionError(seeds + ": " + fault.getMessage(), fault.getCause());
    }
}
