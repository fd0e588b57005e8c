package io.quorate.simulation;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.GroupContext;
import io.quorate.api.StateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.submit.StateMachineCheck;
import io.quorate.testkit.submit.SubmitWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Worlds of {@link SubmitWorlds} whose commands set and cancel timers. The state is one number, with a bit for each
 * timer that is pending.
 */
public final class TimerWorlds {

    private static final int SHORT_TIMERS = 8;
    private static final int TIMERS = 12;
    private static final Duration LONG_DELAY = Duration.ofHours(1);

    /** The true time at which every {@link SubmitWorld} begins. */
    private static final Instant START = Instant.ofEpochMilli(1_700_000_000_000L);

    private Optional<String> violation = Optional.empty();
    private long latestPosition;
    private long latestState;
    private int fired;

    private long execute(long state, long command, GroupContext context) {
        checkPending(state, context);
        int timer = Math.floorMod(command, TIMERS);
        Duration delay = timer < SHORT_TIMERS ? Duration.ofMillis(Math.floorMod(command, 499)) : LONG_DELAY;
        boolean isPending = false;
        if (command % 5 == 0) {
            context.cancelTimer("" + timer);
        } else {
            isPending = context.setTimer("" + timer, delay);
        }
        return note(isPending ? state | (1L << timer) : state & ~(1L << timer), context);
    }

    private long fire(long state, String name, GroupContext context) {
        fired++;
        int timer = Integer.parseInt(name);
        if ((state & (1L << timer)) == 0) {
            violate("timer " + name + " fires, but is not pending");
        }
        if (timer >= SHORT_TIMERS && context.now().isBefore(START.plus(LONG_DELAY))) {
            violate("timer " + name + " fires early");
        }
        return note(state & ~(1L << timer), context);
    }

    private void checkPending(long state, GroupContext context) {
        for (int timer = 0; timer < TIMERS; timer++) {
            if (context.timer("" + timer).isPresent() != ((state & (1L << timer)) != 0)) {
                violate("the state and the replica disagree whether timer " + timer + " is pending");
            }
        }
    }

    private void violate(String rule) {
        violation = violation.or(() -> Optional.of(rule));
    }

    private long note(long state, GroupContext context) {
        if (context.position() >= latestPosition) {
            latestPosition = context.position();
            latestState = state;
        }
        return state;
    }

    private static int versionRequiredBy(long command) {
        return command % 7 == 0 ? 2 : 0;
    }

    private static final class InMemory extends SubmitWorlds.Chain {
        private final transient TimerWorlds rules;

        InMemory(TimerWorlds rules) {
            this.rules = rules;
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        protected int versionRequiredBy(Long command) {
            return TimerWorlds.versionRequiredBy(command);
        }

        @Override
        protected Long execute(Long command) {
            hash = rules.execute(hash, command, groupContext());
            return groupContext().now().toEpochMilli();
        }

        @Override
        protected void onGroupTimer(String name) {
            hash = rules.fire(hash, name, groupContext());
        }
    }

    private static final class OnDisk extends SubmitWorlds.DurableChain implements VersionedStateMachine {
        private final TimerWorlds rules;
        private GroupContext context;

        OnDisk(TimerWorlds rules) {
            this.rules = rules;
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        public int requiredVersionOf(Bytes command) {
            return versionRequiredBy(Codec.LONG.decode(command));
        }

        @Override
        public void attachGroupContext(GroupContext attached) {
            context = attached;
        }

        @Override
        public Bytes execute(Decision decision) {
            hash = rules.execute(hash, Codec.LONG.decode(decision.command()), context);
            return Codec.LONG.encode(context.now().toEpochMilli());
        }

        @Override
        public void applyGroupTimer(String name) {
            hash = rules.fire(hash, name, context);
        }
    }

    /** A world that ends only when its short timers have fired. */
    private record WithTimers(SubmitWorld world, TimerWorlds rules) implements SimServer {
        @Override
        public Optional<String> pendingGoal() {
            return rules.latestState % (1 << SHORT_TIMERS) == 0
                    ? world.pendingGoal()
                    : Optional.of("the short timers fire");
        }

        /** These commands go straight to the engine, and get no time. So they only cancel. */
        @Override
        public Bytes command(SimRandom random, long nowMillis) {
            Bytes number = world.command(random, nowMillis).slice(0, Integer.BYTES);
            return number.concat(Codec.LONG.encode(5L));
        }

        @Override
        public Instance boot(SimHost host) {
            return world.boot(host);
        }

        @Override
        public StateMachine newMachine() {
            return world.newMachine();
        }

        @Override
        public boolean hasCanonicalSnapshots() {
            return world.hasCanonicalSnapshots();
        }

        @Override
        public Optional<String> decided(Bytes command, Bytes result) {
            return world.decided(command, result);
        }
    }

    /** The rule that one world has broken, how often its replicas have fired a timer, and what its feeds have met. */
    record Run(Optional<String> failure, int fired, Set<String> feedCases) {}

    private TimerWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed).failure;
    }

    static Run run(long seed) {
        TimerWorlds rules = new TimerWorlds();
        SimRandom random = new SimRandom(seed).split("kind");
        StateMachineCheck<?> check = random.chance(0.5)
                ? StateMachineCheck.of(() -> new InMemory(rules), Random::nextLong)
                : StateMachineCheck.ofBytes(() -> new OnDisk(rules), drawn -> Codec.LONG.encode(drawn.nextLong()))
                        .comparing(chain -> chain.hash);
        try (SubmitWorld world = check.withOneClock().world(seed)) {
            Optional<String> failure = SubmitWorlds.simulation(seed, random)
                    .running(() -> new WithTimers(world, rules))
                    .run(seed)
                    .failure();
            return new Run(rules.violation.or(() -> failure), rules.fired, world.feedCases());
        }
    }
}
