package io.quorate.simulation;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineLimits;
import io.quorate.api.PeerLink;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.paxos.PaxosSimulation;
import io.quorate.raft.RaftSimulation;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Worlds on healthy links in which applying has a cost. Callers bring a burst, a bulk load, a closed loop and an
 * overload, one after the other.
 */
public final class OverloadWorlds implements SimServer {

    private static final int NODES = 3;

    // When each load begins, in milliseconds.
    private static final long BURST = 15_000;
    private static final long BULK = 20_000;
    private static final long CLOSED_LOOP = 32_000;
    private static final long PAUSE = 42_000;
    private static final long OVERLOAD = 50_000;
    private static final long LIGHT = 85_000;
    private static final long END = 95_000;

    private record Call(long number, int node, long sent, long ended, Throwable failure) {

        boolean isRefused() {
            return failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Overloaded;
        }
    }

    private final int costMillis;
    private final int factor;

    /** The nodes up to this one share the overload. The others have few callers. */
    private final int overloadedNodes;

    private final List<Call> calls = new ArrayList<>();
    private final Set<Long> applied = new HashSet<>();

    /** When the simulator's own clients have proposed their commands, which cost as much. */
    private final List<Long> others = new ArrayList<>();

    private long submitted;
    private long roundTripMillis;

    private OverloadWorlds(SimRandom random) {
        this.costMillis = List.of(10, 20, 30).get(random.below(3));
        this.factor = random.chance(0.5) ? 2 : 10;
        this.overloadedNodes = 1 + random.below(NODES);
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        OverloadWorlds world = new OverloadWorlds(new SimRandom(seed).split("load"));
        SimOptions options = SimOptions.DEFAULT
                .withFaults(Set.of())
                .withNodes(NODES, NODES)
                .withOperationsPerSecond(1)
                .withSegmentBytes(1 << 20)
                .withTurmoil(Duration.ofMillis(END));
        return (seed % 2 == 0 ? RaftSimulation.withDefaults(options) : PaxosSimulation.withDefaults(options))
                .onLinks()
                .running(() -> world)
                .run(seed)
                .failure()
                .or(world::judge)
                .map(rule -> rule + world.describe());
    }

    private String describe() {
        return ", with commands of %d ms, %d times the capacity at %d nodes, and a round trip of %d ms"
                .formatted(costMillis, factor, overloadedNodes, roundTripMillis);
    }

    private Optional<String> judge() {
        // A cold queue is judged once its calls wait for 5 s, which takes over 10 s at twice the capacity.
        long settled = OVERLOAD + 18_000;
        long recovered = LIGHT + 2_000 + 8 * roundTripMillis;
        long usualMillis = 300 + 4L * costMillis + 2 * roundTripMillis;
        return none("fails otherwise than by a refusal", call -> call.failure != null && !call.isRefused())
                .or(() -> none("is refused, but applied", call -> call.isRefused() && applied.contains(call.number)))
                .or(() -> none(
                        "is refused without an overload",
                        call -> call.isRefused()
                                && (call.sent < OVERLOAD || call.sent > recovered || call.node > overloadedNodes)))
                .or(() -> none(
                        "is refused late",
                        call -> call.isRefused() && call.sent > settled && call.ended - call.sent > 100))
                .or(() -> none(
                        "is slow after the overload",
                        call -> call.sent > recovered
                                && call.ended - call.sent
                                        > usualMillis + costMillis * othersBetween(call.sent - 2_000, call.ended)))
                .or(() -> judgeShares(settled));
    }

    private Optional<String> none(String wrong, Predicate<Call> isWrong) {
        return calls.stream().filter(isWrong).findFirst().map(call -> call + " " + wrong);
    }

    private long othersBetween(long from, long to) {
        return others.stream().filter(millis -> millis >= from && millis < to).count();
    }

    private Optional<String> judgeShares(long from) {
        List<Call> served = calls.stream()
                .filter(call -> call.failure == null && call.ended >= from && call.ended < LIGHT)
                .toList();

        long capacity = (LIGHT - from) / costMillis - othersBetween(from, LIGHT);
        if (served.size() < 0.9 * capacity) {
            return Optional.of(served.size() + " calls succeed where " + capacity + " could");
        }
        int[] byNode = new int[NODES + 1];
        served.forEach(call -> byNode[call.node]++);
        for (int node = 1; node <= overloadedNodes; node++) {
            if (byNode[node] < capacity / overloadedNodes / 2) {
                return Optional.of("node " + node + " gets " + byNode[node] + " of " + capacity + " calls");
            }
        }
        return Optional.empty();
    }

    @Override
    public Instance boot(SimHost host) {
        host.setApplyCost(Duration.ofMillis(host.haveFaultsStopped() ? 0 : costMillis));
        return new Callers(host);
    }

    @Override
    public StateMachine newMachine() {
        return ReplicaSessions.withSessions(new SubmitWorlds.Chain() {
            @Override
            protected Long execute(Long command) {
                applied.add(command);
                return super.execute(command);
            }
        });
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        others.add(nowMillis);
        return Codec.LONG.encode(0L);
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }

    @Override
    public Optional<String> pendingGoal() {
        return Optional.of("all calls end").filter(goal -> calls.size() < submitted);
    }

    private final class Callers implements Instance {

        private final SimHost host;
        private final SimRandom random;
        private final ReplicaSessions sessions;
        private final int node;

        Callers(SimHost host) {
            this.host = host;
            this.random = host.random("callers");
            this.node = host.id().value();
            EngineLimits limits = new EngineLimits(4_000, 16_384, 64 << 20, 256, Duration.ofSeconds(10));
            this.sessions = new ReplicaSessions(
                    host.context(new SubmitWorlds.Chain(), limits),
                    SubmitLimits.DEFAULT,
                    host.lanes(),
                    () -> 1 + host.worldMillis());
        }

        @Override
        public StateMachine machine() {
            return sessions.stateMachine();
        }

        @Override
        public void start(ConsensusEngine engine) {
            sessions.start(engine);
            if (host.haveFaultsStopped()) {
                return;
            }
            at(BURST - 7_000, () -> submit(0));
            if (node == 1) {
                at(BURST, () -> submitWork(1_000, 0));
                at(BULK, () -> submitWork(6_000, 0));
                at(CLOSED_LOOP, () -> submitWork(4_000, PAUSE));
            }
            at(OVERLOAD, this::noteRoundTrip);
            at(OVERLOAD, this::arrive);
        }

        private void at(long millis, Runnable task) {
            host.after(TimeUnit.MILLISECONDS.toNanos(millis - host.worldMillis()), task);
        }

        private void noteRoundTrip() {
            for (PeerLink link : host.transport().links()) {
                roundTripMillis = Math.max(roundTripMillis, link.roundTripNanos() / 1_000_000);
            }
        }

        private void arrive() {
            boolean isHeavy = node <= overloadedNodes && host.worldMillis() < LIGHT;
            double share = isHeavy ? (double) factor / overloadedNodes : 0.05;
            if (host.worldMillis() < END) {
                submit(0);
                host.after(random.exponential((long) (costMillis * 1e6 / share)), this::arrive);
            }
        }

        private void submitWork(int millis, long repeatUntil) {
            for (int i = 0; i < millis / costMillis; i++) {
                submit(repeatUntil);
            }
        }

        private void submit(long repeatUntil) {
            long number = ++submitted;
            long sent = host.worldMillis();
            sessions.submit(null, Codec.LONG.encode(number)).whenComplete((result, failure) -> {
                calls.add(new Call(number, node, sent, host.worldMillis(), failure));
                if (failure == null && host.worldMillis() < repeatUntil) {
                    submit(repeatUntil);
                }
            });
        }
    }
}
