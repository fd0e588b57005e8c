package io.quorate.simulation.remote;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.runtime.session.ReplicaSessions;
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
import java.util.concurrent.TimeUnit;

/**
 * One simulated world in which every process has a replica with the service of a client port, and a real remote client,
 * which begins with the address of another node.
 *
 * <p>Depending on the seed, the feeds hold only a few events, the replicas refuse all but a few commands, and all
 * clocks jump ahead so that the sessions expire.
 */
public final class RemoteWorld implements SimServer {

    private static final long START_MILLIS = 1_700_000_000_000L;
    private static final long JUMP_MILLIS = TimeUnit.DAYS.toMillis(2);
    private static final long JUMP_AT_MILLIS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final double BREAK_SHARE = 0.7;

    final Applied applied =
            new Applied(rule -> Objects.requireNonNull(this.anyHost).fail(rule));
    final Requests requests;
    private final Set<String> seen;
    private final boolean jumps;
    private final long feedBytes;
    private final EngineLimits limits;
    private final List<RemoteProcess> processes = new ArrayList<>();
    private Links links;
    private SimHost anyHost;

    /** The events that every feed must bring: those applied when all callers were first done. */
    private long eventsDue = -1;

    /** @param seen receives the cases that occur */
    public RemoteWorld(long seed, Set<String> seen) {
        SimRandom random = new SimRandom(seed).split("remote");
        this.seen = seen;
        this.jumps = random.chance(0.25);
        this.feedBytes = random.chance(0.5) ? 1 << 20 : 10_000;
        this.limits = new EngineLimits(4_000, random.chance(0.3) ? 4 : 256, 1 << 20, 256, TIMEOUT);
        // Keys expire in a jump, so a repeated request would rightly be applied again.
        this.requests = new Requests(applied, !jumps);
    }

    void see(String occurrence) {
        seen.add(occurrence);
    }

    static boolean isTransient(Throwable failure) {
        return failure instanceof ConsensusException known
                && (known.error() instanceof ConsensusError.Timeout
                        || known.error() instanceof ConsensusError.Overloaded);
    }

    /** A group's first session may need every member, and one may be down for good. */
    boolean isExcused() {
        return anyHost.isAnyNodeLost() && requests.results() == 0;
    }

    /** Why the clients' history is not linearizable; empty if it is. */
    public Optional<String> violation() {
        return requests.history.violation();
    }

    @Override
    public StateMachine newMachine() {
        return ReplicaSessions.withSessions(new Journal(applied, 0));
    }

    @Override
    public Instance boot(SimHost host) {
        anyHost = host;
        RemoteProcess process = new RemoteProcess(host, host.context(new Journal(applied, feedBytes), limits));
        processes.add(process);
        return process;
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        return Codec.LONG.encode(Journal.PROPOSED);
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }

    @Override
    public Optional<String> pendingGoal() {
        List<RemoteProcess> running = processes.stream()
                .filter(process -> process.engine != null && !process.host.isDead())
                .toList();
        Membership members = running.stream()
                .map(process -> process.engine.status().membership())
                .max(Comparator.comparingLong(Membership::version))
                .orElseThrow();
        List<RemoteProcess> due = running.stream()
                .filter(process -> members.contains(process.host.id()))
                .toList();
        if (!due.stream().allMatch(process -> process.caller.isDone())) {
            return Optional.of("each client submits a command, and all its calls complete");
        }
        eventsDue = eventsDue < 0 ? applied.size() : eventsDue;
        return due.stream().allMatch(process -> process.follower.events() >= eventsDue)
                ? Optional.empty()
                : Optional.of("each feed brings all events");
    }

    private final class RemoteProcess implements Instance {

        final SimHost host;
        private final EngineContext context;
        private final ReplicaSessions sessions;
        ConsensusEngine engine;
        Caller caller;
        Follower follower;

        RemoteProcess(SimHost host, EngineContext context) {
            this.host = host;
            this.context = context;
            this.sessions = new ReplicaSessions(
                    context,
                    SubmitLimits.DEFAULT.withTimeout(TIMEOUT),
                    host.lanes(),
                    () -> START_MILLIS
                            + host.worldMillis()
                            + (jumps && host.worldMillis() >= JUMP_AT_MILLIS ? JUMP_MILLIS : 0));
        }

        @Override
        public StateMachine machine() {
            return sessions.stateMachine();
        }

        @Override
        public void start(ConsensusEngine started) {
            sessions.start(started);
            links = links == null ? new Links(context.cluster(), BREAK_SHARE) : links;
            links.open(host, context, started, sessions);
            SimRandom random = host.random("client");
            NodeId other = host.nodes().get(random.below(host.nodes().size())).id();
            RemoteGroup<Long, Long> group = RemoteClient.builder(Links.endpointOf(other), Links.endpointOf(host.id()))
                    .timeout(TIMEOUT)
                    .connectOn(new SimClientHost(host, links, random))
                    .typed(Codec.LONG, Journal.RESULTS);
            caller = new Caller(RemoteWorld.this, host, group);
            follower = new Follower(RemoteWorld.this, host, group);
            engine = started;
            caller.act();
            follower.subscribe();
        }
    }
}
