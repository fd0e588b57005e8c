package io.quorate.server.clock;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.FakeKvStore;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Servers in virtual time, around one log that takes the place of consensus. Unlike in the simulator, a test says who
 * runs and who leads, and an outage of days costs nothing.
 */
final class ModelCluster {
    static final long START = 1_800_000_000_000L;
    static final String PROGRAM = "idle";

    /** Changes nothing, and replies with its time. */
    private record Idle() implements KvProgram {
        @Override
        public String name() {
            return PROGRAM;
        }

        @Override
        public int version() {
            return 1;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            return Bytes.utf8(Long.toString(context.timeMillis()));
        }
    }

    final ManualScheduler timers = new ManualScheduler(START);
    final List<PositionedCommand> log = new ArrayList<>();
    final Membership members;

    /** How wrong the wall clock of each node is. */
    final long[] clockErrors;

    /** The state after the whole log. */
    final VersionedStore state = newStore();

    private final IntFunction<NodeConfig> configs;
    private final Map<Integer, VersionedStore> stores = new TreeMap<>();
    private final Map<Integer, ModelNode> running = new TreeMap<>();
    private final Set<Integer> cutOff = new TreeSet<>();
    private Optional<ModelNode> leader = Optional.empty();
    private long epoch;
    private long boots;
    private long largestLagMillis = Long.MIN_VALUE / 2;
    private long shortenedMillis;

    ModelCluster(int size, IntFunction<NodeConfig> configs) {
        this.configs = configs;
        this.clockErrors = new long[size + 1];
        this.members = Membership.initial(IntStream.rangeClosed(1, size)
                .mapToObj(id -> Member.voter(NodeId.of(id), "n" + id))
                .toList());
    }

    private static VersionedStore newStore() {
        return new VersionedStore(new FakeKvStore(), new KeptWindow(1_000, 1 << 20), Programs.of(new Idle()));
    }

    long trueMillis() {
        return timers.wallMillis();
    }

    /** Starts these nodes, or reconnects them. */
    void start(int... ids) {
        for (int id : ids) {
            cutOff.remove(id);
            if (!running.containsKey(id)) {
                VersionedStore store = stores.computeIfAbsent(id, key -> newStore());
                running.put(id, new ModelNode(this, configs.apply(id), store, ++boots));
            }
        }
    }

    void stop(int... ids) {
        for (int id : ids) {
            running.remove(id);
        }
        checkLeader();
    }

    void cutOff(int id) {
        cutOff.add(id);
        checkLeader();
    }

    /** Makes a node the leader, if it reaches a majority. */
    void elect(int id) {
        if (connected(id).isPresent() && hasMajority()) {
            leader = connected(id);
            epoch++;
        }
    }

    private void checkLeader() {
        leader = leader.filter(node -> hasMajority() && isConnected(node));
    }

    private boolean hasMajority() {
        return running.values().stream().filter(this::isConnected).count()
                > members.members().size() / 2;
    }

    Optional<ModelNode> leader() {
        return leader;
    }

    long epoch() {
        return epoch;
    }

    Optional<ModelNode> connected(int id) {
        return Optional.ofNullable(running.get(id)).filter(this::isConnected);
    }

    boolean isRunning(ModelNode node) {
        return running.get(node.id.value()) == node;
    }

    boolean isConnected(ModelNode node) {
        return isRunning(node) && !cutOff.contains(node.id.value());
    }

    /** Decides a command, and returns its position. */
    long append(Bytes encoded) {
        KvCommand command = KvCommandCodec.decode(encoded);
        PositionedCommand entry = new PositionedCommand(log.size() + 1, command);
        log.add(entry);
        state.apply(List.of(entry));
        long lag = trueMillis() - state.timeMillis();
        shortenedMillis = Math.max(shortenedMillis, largestLagMillis - lag);
        if (command.action() instanceof KvCommand.OpenSession
                || (command.action() instanceof KvCommand.Run run
                        && !run.program().equals(VersionedStore.UPGRADE))) {
            largestLagMillis = Math.max(largestLagMillis, lag);
        }
        return entry.position();
    }

    /**
     * The most that any deadline has lost, of whatever kind and length: how much more the group's time has advanced
     * than the true time, since some command that may have set one.
     */
    long shortenedMillis() {
        return shortenedMillis;
    }
}
