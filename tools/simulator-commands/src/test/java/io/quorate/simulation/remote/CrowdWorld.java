package io.quorate.simulation.remote;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.paxos.PaxosSimulation;
import io.quorate.raft.RaftSimulation;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A world on healthy links in which 1, 20 or 200 remote clients offer ten times the load that the group can apply. One
 * further client stays modest. A crowd of 200 begins with the commands of three seconds, as after a cold start, and
 * half of it connects only during the overload.
 */
public final class CrowdWorld implements SimServer {

    private static final int NODES = 3;
    private static final int FACTOR = 10;
    private static final int MODEST = 0;
    private static final int BACKLOG_MILLIS = 3_000;

    // When each phase begins, in milliseconds.
    private static final long CONNECTING = 8_000;
    private static final long OVERLOAD = 25_000;
    private static final long SETTLED = 35_000;
    private static final long END = 55_000;

    private record Call(long number, int client, long sent, long ended, Throwable failure) {
        boolean isRefused() {
            return failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Overloaded;
        }
    }

    private final int clients;
    private final int costMillis;
    private final List<Call> calls = new ArrayList<>();
    private final Set<Long> applied = new HashSet<>();
    private Links links;
    private long submitted;

    /** The commands of the simulator's own clients in the settled overload, which cost as much. */
    private int others;

    private CrowdWorld(long seed) {
        this.clients = List.of(1, 20, 200).get(Math.floorMod(seed, 3));
        this.costMillis =
                List.of(5, 10, 20).get(new SimRandom(seed).split("load").below(3));
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        CrowdWorld world = new CrowdWorld(seed);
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
                .map(rule ->
                        "%s, with %d clients and commands of %d ms".formatted(rule, world.clients, world.costMillis));
    }

    private Optional<String> judge() {
        long unknown = 0;
        int[] served = new int[clients + 1];
        int modestCalls = 0;
        for (Call call : calls) {
            if (call.isRefused() && applied.contains(call.number)) {
                return Optional.of(call + " is refused, but applied");
            }
            unknown += call.failure != null && !call.isRefused() ? 1 : 0;
            if (call.ended >= SETTLED && call.ended < END) {
                served[call.client] += call.failure == null ? 1 : 0;
                modestCalls += call.client == MODEST ? 1 : 0;
            }
        }
        long capacity = (END - SETTLED) / costMillis - others;
        int total = Arrays.stream(served).sum();
        int least = Arrays.stream(served).skip(1).min().orElseThrow();
        if (unknown > calls.size() / 100) {
            return Optional.of(unknown + " of " + calls.size() + " calls have an unknown outcome");
        }
        if (total < 0.9 * capacity) {
            return Optional.of(total + " calls succeed where " + capacity + " could");
        }
        // Of a large crowd, only as many wait as the group serves in two seconds, so chance
        // decides.
        if (clients > 20) {
            return Optional.empty();
        }
        if (least < capacity / clients / 3) {
            return Optional.of("a client gets " + least + " of " + capacity + " calls");
        }
        return served[MODEST] < 0.75 * modestCalls
                ? Optional.of("the modest client gets " + served[MODEST] + " of " + modestCalls + " calls")
                : Optional.empty();
    }

    @Override
    public Instance boot(SimHost host) {
        host.setApplyCost(Duration.ofMillis(host.haveFaultsStopped() ? 0 : costMillis));
        return new CrowdProcess(host);
    }

    @Override
    public StateMachine newMachine() {
        return ReplicaSessions.withSessions(new Echo());
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        others += nowMillis >= SETTLED && nowMillis < END ? 1 : 0;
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

    private final class Echo extends TypedStateMachine<Long, Long> {
        Echo() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long command) {
            applied.add(command);
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    /** A replica, and its part of the clients. */
    private final class CrowdProcess implements Instance {

        private final SimHost host;
        private final EngineContext context;
        private final ReplicaSessions sessions;

        CrowdProcess(SimHost host) {
            this.host = host;
            this.context =
                    host.context(new Echo(), new EngineLimits(4_000, 16_384, 64 << 20, 256, Duration.ofSeconds(10)));
            this.sessions =
                    new ReplicaSessions(context, SubmitLimits.DEFAULT, host.lanes(), () -> 1 + host.worldMillis());
        }

        @Override
        public StateMachine machine() {
            return sessions.stateMachine();
        }

        @Override
        public void start(ConsensusEngine engine) {
            sessions.start(engine);
            links = links == null ? new Links(context.cluster(), 0) : links;
            links.open(host, context, engine, sessions);
            for (int i = host.id().value() - 1; i <= clients && !host.haveFaultsStopped(); i += NODES) {
                int client = i;
                at(isLate(client) ? OVERLOAD + 20L * client : CONNECTING + 50L * client, () -> connect(client));
            }
        }

        private boolean isLate(int client) {
            return clients > 20 && client % 2 == 1;
        }

        private void at(long millis, Runnable task) {
            host.after(TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis - host.worldMillis())), task);
        }

        private void connect(int client) {
            SimRandom random = host.random("client " + client);
            RemoteGroup<Long, Long> group = RemoteClient.builder(Links.endpointOf(host.id()))
                    .connectOn(new SimClientHost(host, links, random))
                    .typed(Codec.LONG, Codec.LONG);
            submit(client, group);

            int backlog = clients > 20 && client != MODEST ? FACTOR * BACKLOG_MILLIS / costMillis / clients : 0;
            at(OVERLOAD, () -> {
                for (int i = 0; i < backlog; i++) {
                    submit(client, group);
                }
                arrive(client, group, random);
            });
        }

        private void arrive(int client, RemoteGroup<Long, Long> group, SimRandom random) {
            // The modest client asks for a third of its equal share.
            double share = (client == MODEST ? 1.0 / 3 / (clients + 1) : (double) FACTOR / clients);
            if (host.worldMillis() < END) {
                submit(client, group);
                host.after(random.exponential((long) (costMillis * 1e6 / share)), () -> arrive(client, group, random));
            }
        }

        private void submit(int client, RemoteGroup<Long, Long> group) {
            long number = ++submitted;
            long sent = host.worldMillis();
            group.submit(number)
                    .whenComplete((result, failure) -> calls.add(new Call(
                            number,
                            client,
                            sent,
                            host.worldMillis(),
                            failure == null ? null : FutureFailure.of(failure))));
        }
    }
}
