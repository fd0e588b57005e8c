package io.quorate.simulation.groups;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.api.Channel;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.platform.Lanes;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.ComputerProcess;
import io.quorate.testkit.sim.CrashMode;
import io.quorate.testkit.sim.Fleet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A machine of a {@link LinkedCluster}, whose process runs a {@link GroupNode} with all groups. */
final class LinkedNode extends Computer {
    private final LinkedCluster cluster;
    private final Fleet fleet;
    private final Map<Integer, OpenGroup> groups = new TreeMap<>();
    private final Map<Integer, Ledger.State> states = new TreeMap<>();
    private @Nullable Running process;
    private @Nullable GroupNode node;
    private int boots;

    LinkedNode(LinkedCluster cluster, Fleet fleet, int index) {
        super(fleet, index);
        this.cluster = cluster;
        this.fleet = fleet;
    }

    NodeId id() {
        return NodeId.of(index() + 1);
    }

    @Override
    public @Nullable ComputerProcess process() {
        return process;
    }

    /** Starts the node, after a crash of its process if it has one. */
    void start() {
        if (process != null) {
            process.die(CrashMode.KEEP_ALL);
        }
        process = new Running(++boots);
        process.start();
    }

    void open(int group) {
        Ledger.State state = cluster.ledger(group).newState(() -> false);
        states.put(group, state);
        groups.put(
                group,
                node.groups().contains(group)
                        ? node.open(group, state)
                        : node.add(
                                group,
                                cluster.members(),
                                cluster.setup().engine(),
                                cluster.setup().settings(),
                                state));
    }

    OpenGroup group(int group) {
        return groups.get(group);
    }

    Ledger.State state(int group) {
        return states.get(group);
    }

    EngineStatus status(int group) {
        return group(group).engine().status();
    }

    private final class Running extends ComputerProcess {
        private final UUID opening;

        Running(int boot) {
            super(fleet, LinkedNode.this, boot, cluster.members());
            this.opening = new UUID(1, boot << 16 | id().value());
        }

        void start() {
            NodeProcess parts = new NodeProcess(
                    id(),
                    disk(),
                    this::slowDiskLane,
                    opening,
                    transport(),
                    new PassLanes(this::newLanes, this::isDead, random().split("passes"), what -> {}),
                    cluster::millis,
                    random().split("node"),
                    LinkedNode.this::log,
                    what -> {},
                    fleet::fail);
            NodeTransport transport = new NodeTransport(parts, cluster::version, peer -> false);
            boot(() -> {
                transport().start();
                node = new NodeBoot(parts, cluster.members(), transport, Set.of(), NodeBoot.Scale.usual(false)).start();
                cluster.groups().forEach(LinkedNode.this::open);
            });
        }

        private Executor slowDiskLane() {
            Lanes lanes = newLanes();
            return sync -> lanes.loopAfter(MILLISECONDS.toNanos(cluster.syncMillis()), sync);
        }

        @Override
        protected boolean receive(Channel channel, Envelope envelope, UUID presented) {
            return cluster.delivers(envelope) && super.receive(channel, envelope, presented);
        }

        @Override
        public NodeId id() {
            return LinkedNode.this.id();
        }

        @Override
        protected UUID bootToken() {
            return BootTokens.of(opening);
        }

        @Override
        protected Computer machineOf(Member peer) {
            return cluster.node(peer.id().value());
        }

        @Override
        protected long connectsTo(Member peer) {
            return cluster.node(peer.id().value()).boots;
        }

        @Override
        public boolean isStarted() {
            return !isDead();
        }

        @Override
        public void stop() {
            end(CrashMode.KEEP_ALL);
        }

        @Override
        protected void onEnded(CrashMode mode) {
            goDown(mode);
        }
    }
}
