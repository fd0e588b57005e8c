package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.FoundingRule;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.storage.MemoryStorageProvider;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gates without engines, on one virtual clock. A node's name, such as {@code a1}, is its address and its folder, and
 * ends with its ID.
 */
final class GateRig implements AutoCloseable {
    static final ClusterId CLUSTER = new ClusterId("same");

    private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

    private final MemoryStorageProvider storages = new MemoryStorageProvider();
    private final Path folder;
    private final Map<String, Node> running = new HashMap<>();
    private final List<Runnable> inFlight = new ArrayList<>();

    /** Where an address leads, if not to the node with that name. */
    final Map<String, String> redirects = new HashMap<>();

    /** The nodes that are connected, but whose envelopes are lost. */
    final Set<String> mute = new HashSet<>();

    /** The pairs of nodes that cannot reach each other, such as {@code a1-a2}. */
    final Set<String> cut = new HashSet<>();

    /** Whether the transports tell what the sender presented. */
    boolean tellsSender = true;

    /** The settings of the nodes that start from now on. */
    GroupSettings settings = new GroupSettings("quorum = majority");

    /** The logs of the generations that the nodes have. */
    List<Integer> logs = List.of(0);

    /** The nodes whose hellos have no version, as those of the releases up to 0.6.0. */
    final Set<String> unversioned = new HashSet<>();

    boolean hasManyGroups;
    long hellos;

    GateRig(Path folder) {
        this.folder = folder;
    }

    /** The voters with these IDs in a cluster, such as {@code a}. */
    static List<Member> voters(String cluster, int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> Member.voter(NodeId.of(id), cluster + id))
                .toList();
    }

    private static NodeId idOf(String name) {
        return NodeId.parse(name.substring(1));
    }

    private StorageContext context(String name) {
        return new StorageContext(CLUSTER, idOf(name), "raft", folder.resolve(name), Settings.defaults(storages));
    }

    Storage open(String name) {
        return storages.open(context(name));
    }

    void restore(String name, String state) throws IOException {
        try (Storage storage = open(name);
                SnapshotStore.Draft draft = storage.snapshots(0).create(7, Bytes.EMPTY)) {
            draft.out().write(Bytes.utf8(state).toByteArray());
            draft.publish();
        }
    }

    void wipe(String name) {
        storages.destroy(context(name));
    }

    Node start(String name, FoundingRule rule, List<Member> members) {
        Node node = new Node(name, rule, members);
        running.put(name, node);
        node.gate.start();
        return node;
    }

    /** Starts nodes that list the voters 1 to 3 of their cluster, and lets them settle. */
    void start(FoundingRule rule, String... names) {
        for (String name : names) {
            start(name, rule, voters(name.substring(0, 1), 1, 2, 3));
        }
        pass(Duration.ofSeconds(6));
    }

    void stop(String... names) {
        for (String name : names) {
            running.remove(name).close();
        }
    }

    Node node(String name) {
        return running.get(name);
    }

    void pass(Duration time) {
        for (long left = time.toNanos(); left > 0; left -= STEP_NANOS) {
            List<Runnable> arriving = List.copyOf(inFlight);
            inFlight.clear();
            arriving.forEach(Runnable::run);
            for (Node node : List.copyOf(running.values())) {
                node.lanes.runAll();
                node.lanes.pass(STEP_NANOS);
            }
        }
    }

    /** Whether an engine's message from one node passes the gate of another. */
    boolean passes(String from, String to) {
        return node(to).receives(message(idOf(from), idOf(to)), node(from).store.boot());
    }

    static Envelope message(NodeId from, NodeId to) {
        return new Envelope(CLUSTER, 0, 0, from, to, 0, Bytes.EMPTY);
    }

    private static Envelope withoutVersion(Envelope of) {
        return new Envelope(CLUSTER, of.group(), 0, of.from(), of.to(), of.kind(), of.payload());
    }

    @Override
    public void close() {
        running.values().forEach(Node::close);
    }

    /** A running node, and its end of the network. */
    final class Node implements Transport {
        final ManualLanes lanes = new ManualLanes();
        final List<HistoryStatus.Problem> logged = new ArrayList<>();
        final List<Envelope> calls = new ArrayList<>();
        final HistoryStore store;
        final HistoryGate gate;
        Membership membership;

        @Nullable
        ConsensusError failure;

        List<Member> peers;

        private final String name;
        private final Storage storage;
        private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();
        private int delivered;

        private Node(String name, FoundingRule rule, List<Member> members) {
            this.name = name;
            this.peers = members;
            this.storage = open(name);
            this.store = hasManyGroups
                    ? HistoryStore.ofNode(idOf(name), storage)
                    : HistoryStore.ofGroup(idOf(name), storage, logs, true);
            HistoryGate.Setup setup = new HistoryGate.Setup(CLUSTER, members, settings, rule, logged::add);
            this.gate = HistoryGate.open(setup, store, this, lanes);
            this.membership = gate.initialMembers();
            gate.guard(() -> membership, error -> failure = error);
            gate.listen(0, (channel, envelope) -> delivered++);
            gate.listen(ReservedGroups.CALLS, (channel, envelope) -> calls.add(envelope));
            gate.updatePeers(membership.members());
        }

        /** Lets the node's engine learn of a change of the members. */
        void changeMembers(long version, List<Member> members) {
            membership = new Membership(version, members);
            gate.updatePeers(members);
        }

        Optional<String> id() {
            return gate.status().id();
        }

        List<HistoryStatus.Kind> problems() {
            return gate.status().problems().stream()
                    .map(HistoryStatus.Problem::kind)
                    .toList();
        }

        boolean receives(Envelope envelope, UUID presented) {
            int before = delivered;
            listeners.get(envelope.group()).onEnvelope(Channel.MESSAGES, envelope, tellsSender ? presented : null);
            return delivered > before;
        }

        private Optional<Node> reach(Member peer) {
            return Optional.ofNullable(node(redirects.getOrDefault(peer.address(), peer.address())))
                    .filter(to -> !cut.contains(name + "-" + to.name) && !cut.contains(to.name + "-" + name));
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            hellos++;
            Envelope sent = unversioned.contains(name) ? withoutVersion(envelope) : envelope;
            peers.stream()
                    .filter(peer -> peer.id().equals(envelope.to()) && !mute.contains(name))
                    .flatMap(peer -> reach(peer).stream())
                    .forEach(to -> inFlight.add(() -> to.receives(sent, store.boot())));
            return true;
        }

        @Override
        public List<PeerLink> links() {
            return peers.stream()
                    .filter(peer -> !peer.id().equals(idOf(name)))
                    .map(this::link)
                    .toList();
        }

        private PeerLink link(Member peer) {
            PeerLink up = new PeerLink(
                    peer.id(), peer.address(), true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, Optional.empty(), -1);
            return reach(peer).isPresent() ? up : up.refused("nothing listens");
        }

        @Override
        public void listen(int group, EnvelopeListener listener) {
            listeners.put(group, listener);
        }

        @Override
        public void unlisten(int group) {
            listeners.remove(group);
        }

        @Override
        public void start() {}

        @Override
        public String address() {
            return name;
        }

        @Override
        public int payloadBytesMax() {
            return 1 << 20;
        }

        @Override
        public void updatePeers(List<Member> members) {
            peers = members;
        }

        @Override
        public void close() {
            lanes.close();
            storage.close();
        }
    }
}
