package io.quorate.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.WriteReply;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The servers of one simulated world, with the troubles that its seed draws: wrong clocks, full disks, a replica with a
 * wrong state, and a rolling upgrade to a build with more features.
 *
 * <p>Safety: no command carries the time of the one wrong clock, and setting all clocks right does not advance the
 * group's time; no node meets a feature that it lacks; no sound replica is found diverged; and the rules of
 * {@link NumberedCalls}. Liveness is in {@link #pendingGoal}.
 */
final class ServerWorld implements SimServer {
    static final String PROGRAM = "versioned";

    private static final long START_MILLIS = HostScheduler.START_MILLIS;
    private static final KeptWindow WINDOW = new KeptWindow(10, 1 << 12);

    private static final long HOUR_MILLIS = 3_600_000;

    /** Monotonic clocks that run fast advance the group's time too, but far less than an hour. */
    private static final long DRIFT_MILLIS_MAX = 60_000;

    /** A position at which the state is old enough for its upgrade. */
    private static final long UPGRADE_POSITION = 1_100;

    private static final Programs OLD_BUILD = Programs.of(new Versioned(1));
    private static final Programs NEW_BUILD = Programs.of(new Versioned(1), new Versioned(2));

    /** Replies with its version, and asks for a wake-up. */
    private record Versioned(int version) implements KvProgram {
        @Override
        public String name() {
            return PROGRAM;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            // Writes something, so that full disks refuse the call.
            context.plainTable("calls").put(Bytes.utf8("last"), Bytes.utf8("%020d".formatted(context.version())));
            context.wakeAt(context.timeMillis() + 300);
            return Bytes.utf8(Integer.toString(version));
        }
    }

    /** An error that all clocks share for a while, until they are set right. */
    private enum CommonError {
        NONE(0, 0),
        AHEAD_AT_FIRST(8 * HOUR_MILLIS, 0),
        BEHIND_FOR_A_WHILE(-8 * HOUR_MILLIS, 2_000);

        private static final long END_MILLIS = 7_000;

        final long millis;
        final long beginMillis;

        CommonError(long millis, long beginMillis) {
            this.millis = millis;
            this.beginMillis = beginMillis;
        }

        long at(long worldMillis) {
            return worldMillis >= beginMillis && worldMillis < END_MILLIS ? millis : 0;
        }
    }

    final NumberedCalls calls = new NumberedCalls();

    private final int size;
    private final CommonError commonError;
    private final SimRandom random;
    private final NodeId wrongClock;
    private final long clockErrorMillis;
    private final Set<NodeId> upgraded = new HashSet<>();
    private final Set<NodeId> fullDisks = new HashSet<>();
    private final Map<NodeId, ServerNode> nodes = new TreeMap<>();
    private final Set<String> seen;
    private Optional<NodeId> wrongState;
    private SimHost lastHost;
    private boolean writesWork;
    private boolean usesNewProgram;

    /**
     * Draws a world.
     *
     * @param seen collects what has happened, for the test's check of coverage
     */
    ServerWorld(long seed, int size, Set<String> seen) {
        this.size = size;
        this.seen = seen;
        this.random = new SimRandom(seed).split("servers");
        this.wrongClock = anyNode();
        this.commonError = CommonError.values()[(int) (seed % CommonError.values().length)];
        long error = random.chance(0.7) ? HOUR_MILLIS : -HOUR_MILLIS;
        // A node that restarts cannot tell clocks that have come back in part from downtime.
        this.clockErrorMillis = commonError == CommonError.BEHIND_FOR_A_WHILE ? 0 : error;
        this.wrongState = random.chance(0.4) ? Optional.of(anyNode()) : Optional.empty();
        for (int count = random.below(size + 1); count > 0; count--) {
            fullDisks.add(anyNode());
        }
    }

    private NodeId anyNode() {
        return NodeId.of(1 + random.below(size));
    }

    SimRandom random() {
        return random;
    }

    long clockErrorMillis(SimHost host) {
        return commonError.at(host.worldMillis()) + (host.id().equals(wrongClock) ? clockErrorMillis : 0);
    }

    /** Disks fill up after the first seconds, so that keys with deadlines exist by then. */
    boolean isDiskFull(NodeId node) {
        return lastHost.worldMillis() > 3_000 && fullDisks.contains(node);
    }

    @Override
    public Instance boot(SimHost host) {
        lastHost = host;
        NodeId id = host.id();
        if (random.chance(0.7)) {
            upgraded.add(id);
        }
        KvStore data = wrongState.equals(Optional.of(id))
                ? withWrongDigests(SimulatedServer.emptyStore())
                : SimulatedServer.emptyStore();
        Programs programs = upgraded.contains(id) ? NEW_BUILD : OLD_BUILD;
        ServerNode node = new ServerNode(this, host, new VersionedStore(data, WINDOW, programs), upgraded.contains(id));
        nodes.put(id, node);
        return node;
    }

    /** Only digests read a view, so the simulator's own comparison of the replicas still holds. */
    private static KvStore withWrongDigests(KvStore store) {
        return (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(),
                new Class<?>[] {KvStore.class},
                (proxy, method, arguments) -> method.invoke(
                        method.getName().equals("view") ? SimulatedServer.emptyStore() : store, arguments));
    }

    @Override
    public StateMachine newMachine() {
        return new KvStateMachine(new VersionedStore(SimulatedServer.emptyStore(), WINDOW, NEW_BUILD));
    }

    @Override
    public Bytes command(SimRandom draws, long nowMillis) {
        KvOperation put = new KvOperation.Put("default", Bytes.utf8("plain"), Bytes.utf8("v" + draws.below(100)));
        return KvCommandCodec.encode(
                new KvCommand(new KvCommand.Write(put), Optional.empty(), START_MILLIS + nowMillis));
    }

    @Override
    public Optional<String> decided(Bytes encoded, Bytes result) {
        KvCommand command = KvCommandCodec.decode(encoded);
        long latest = START_MILLIS + lastHost.worldMillis() + Math.max(0, commonError.millis);
        if (command.timeMillis() > latest + DRIFT_MILLIS_MAX) {
            return Optional.of("a wrong clock has advanced the group's time: " + command);
        }
        if (command.action() instanceof KvCommand.Tick) {
            seen.add("expiry");
        }
        if (command.action() instanceof KvCommand.Run proposed) {
            KvCommand.Run run = LimitedCall.callIn(proposed).orElseThrow();
            boolean isCallOfClient = run.program().name().equals(PROGRAM)
                    && !run.arguments().isEmpty()
                    && KvOperationCodec.decodeOutcome(result) instanceof KvOutcome.Replied;
            return decided(run)
                    .or(() -> isCallOfClient ? calls.executed(run.arguments().get(0)) : Optional.empty());
        }
        return Optional.empty();
    }

    private Optional<String> decided(KvCommand.Run run) {
        if (run.program().version() == 2) {
            seen.add(run.program().name());
            // Every member can apply a correction, also one that does not agree to the upgrade.
            boolean isCorrection = run.program().equals(VersionedStore.UPGRADE)
                    && !run.arguments().isEmpty();
            if (isCorrection && commonError != CommonError.NONE) {
                seen.add("correction for " + commonError);
            }
            if (!isCorrection && upgraded.size() < size) {
                return Optional.of(run.program() + " is used, but only nodes " + upgraded + " have it");
            }
        }
        return Optional.empty();
    }

    void diverged(NodeId node) {
        assertThat(wrongState).as("the replica with a wrong state").contains(node);
        wrongState = Optional.empty();
        seen.add("divergence");
    }

    /** Records the outcome of a client's call at a node. An operator frees the disks at the first refusal. */
    void answered(SimHost at, boolean isAtLeader, WriteReply reply, Throwable failure) {
        if (!isAtLeader && failure == null) {
            seen.add("forwarded write");
        }
        if (!isAtLeader || !at.haveFaultsStopped()) {
            return;
        }
        if (failure == null) {
            usesNewProgram |= reply.getReply().toStringUtf8().equals("2");
            writesWork |= !fullDisks.contains(at.id()) && fullDisks.size() <= size / 2;
            if (writesWork && !fullDisks.isEmpty()) {
                seen.add("writes beside a full disk");
            }
        } else if (KvFailure.of(failure).detail().getCode().equals(KvErrorCode.DISK_FULL)
                && fullDisks.size() > size / 2) {
            fullDisks.clear();
            seen.add("refusal for full disks");
        }
    }

    /** The goals that only more writes bring about. */
    private Optional<String> goalOfWrites() {
        boolean allUpgraded = upgraded.size() == size;
        if (!writesWork) {
            return Optional.of("a write at a leader with space, or a refusal; full: " + fullDisks);
        }
        if (wrongState.isPresent()) {
            return Optional.of("node " + wrongState.get() + " finds that it has diverged");
        }
        if (allUpgraded && !usesNewProgram) {
            return Optional.of("the new version of the program is used");
        }
        boolean isUpgradeDue = allUpgraded
                || nodes.values().stream().allMatch(node -> node.store().appliedPosition() < UPGRADE_POSITION);
        return isUpgradeDue
                        && nodes.values().stream()
                                .noneMatch(node -> node.store().isUpgraded())
                ? Optional.of("the state is upgraded, or old enough for that")
                : Optional.empty();
    }

    boolean needsWrites() {
        return goalOfWrites().isPresent();
    }

    @Override
    public Optional<String> pendingGoal() {
        if (nodes.values().stream()
                .anyMatch(node -> node.store().programs().deadlines().next() != Keyspace.NEVER)) {
            return Optional.of("all keys with a deadline have expired");
        }
        if (nodes.values().stream()
                .anyMatch(node -> !node.store().programs().wakeTimes().isEmpty())) {
            return Optional.of("the program was woken");
        }
        if (Math.abs(nodes.get(wrongClock).clockAheadMillis().orElse(0) - clockErrorMillis) > DRIFT_MILLIS_MAX) {
            return Optional.of("node " + wrongClock + " knows that its clock is wrong");
        }
        return goalOfWrites().or(this::goalOfTime);
    }

    private Optional<String> goalOfTime() {
        if (nodes.values().stream().allMatch(node -> Math.abs(node.timeErrorMillis()) <= DRIFT_MILLIS_MAX)) {
            return Optional.empty();
        }
        return Optional.of("the cluster's time is right");
    }
}
