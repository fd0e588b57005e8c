package io.quorate.server.clock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Transport;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.SharedParts;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.PeerExchange;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One boot of a server in a {@link ModelCluster}. */
final class ModelNode implements Scheduler {

    /** The time from a decision until the leader applies it; others take up to ten times that. */
    private static final long APPLY_MILLIS = 30;

    final NodeId id;
    final Clocks clocks;

    private final ModelCluster cluster;
    private final ReplicatedDatabase database;
    private final VersionedStore store;
    private final long boot;
    private final MethodTable calls = new MethodTable(new Failures(member -> ""));
    private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();
    private final Map<Long, KvOutcome> outcomes = new HashMap<>();

    ModelNode(ModelCluster cluster, NodeConfig config, VersionedStore store, long boot) {
        this.id = config.self();
        this.cluster = cluster;
        this.store = store;
        this.boot = boot;
        Engine engine = new Engine();
        Wire wire = new Wire();
        Features features = Features.of(store.programs().available(), !config.allowsDowngrade());
        PeerDirectory peers = new PeerDirectory(id, features, wire, this);
        KvGroup group = new KvGroup(
                new SharedParts(config, wire, peers, () -> false, new Readers(Runnable::run), this), 0, engine, store);
        this.clocks = group.clocks();
        this.database = group.database();
        group.addTo(calls);
        group.start();
        new PeerExchange(config, wire, peers, List.of(), this).start();
        after(10 * APPLY_MILLIS, () -> every(10 * APPLY_MILLIS, this::applyLog));
    }

    CompletableFuture<WriteReply> write(WriteRequest.Builder request) {
        return calls.call(KvMethod.WRITE, request.build()).toCompletableFuture();
    }

    /** The time that a linearizable query sees. */
    CompletableFuture<Long> queryMillis() {
        return database.query(ProgramCall.of(ModelCluster.PROGRAM), ReadMode.LINEARIZABLE)
                .thenApply(reply -> Long.valueOf(new String(reply.toByteArray(), UTF_8)))
                .toCompletableFuture();
    }

    private void applyLog() {
        while (cluster.isConnected(this) && store.appliedPosition() < cluster.log.size()) {
            long position = store.appliedPosition() + 1;
            outcomes.put(
                    position,
                    store.apply(List.of(cluster.log.get((int) position - 1))).get(0));
        }
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        cluster.timers.after(delayMillis, () -> {
            if (cluster.isRunning(this)) {
                task.run();
            }
        });
    }

    @Override
    public void blocking(Runnable task) {
        after(0, task);
    }

    @Override
    public long nanoTime() {
        return cluster.timers.nanoTime() - boot * 1_000_000_000_000L;
    }

    @Override
    public long wallMillis() {
        return cluster.trueMillis() + cluster.clockErrors[id.value()];
    }

    private final class Engine extends FakeEngine {

        private boolean leads() {
            return cluster.leader().equals(Optional.of(ModelNode.this));
        }

        private CompletionStage<Void> applied() {
            return CompletableFuture.runAsync(ModelNode.this::applyLog, task -> after(APPLY_MILLIS, task));
        }

        @Override
        public CompletionStage<ProposalResult> propose(Bytes command) {
            if (!leads()) {
                return CompletableFuture.completedFuture(new ProposalResult.Refused(notLeader()));
            }
            long position = cluster.append(command);
            return applied()
                    .thenApply(done -> outcomes.containsKey(position)
                            ? new ProposalResult.Decided(
                                    position, cluster.epoch(), KvOperationCodec.encode(outcomes.get(position)))
                            : new ProposalResult.Unknown(new ConsensusError.LeadershipLost("cut off")));
        }

        @Override
        public CompletionStage<ReadResult> read(ReadMode mode) {
            return applied()
                    .thenApply(done -> leads()
                            ? ReadResult.Ready.at(store.appliedPosition())
                            : new ReadResult.Refused(notLeader()));
        }

        private ConsensusError notLeader() {
            return new ConsensusError.NotLeader(Optional.empty());
        }

        @Override
        public EngineStatus status() {
            return new EngineStatus(
                    id,
                    name(),
                    EngineStatus.Health.RUNNING,
                    "",
                    leads(),
                    cluster.leader()
                            .filter(leader -> cluster.isConnected(ModelNode.this))
                            .map(leader -> leader.id),
                    cluster.epoch(),
                    0,
                    0,
                    0,
                    cluster.members,
                    List.of(),
                    Optional.empty());
        }
    }

    private final class Wire implements Transport {

        private Optional<ModelNode> reach(NodeId peer) {
            return cluster.connected(peer.value()).filter(node -> cluster.isConnected(ModelNode.this));
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            reach(envelope.to())
                    .map(node -> node.listeners.get(envelope.group()))
                    .ifPresent(to -> after(5, () -> to.onEnvelope(channel, envelope)));
            return true;
        }

        @Override
        public List<PeerLink> links() {
            return cluster.members.members().stream()
                    .map(Member::id)
                    .filter(peer -> !peer.equals(id))
                    .map(this::link)
                    .toList();
        }

        private PeerLink link(NodeId peer) {
            Optional<ModelNode> node = reach(peer);
            long connection = node.map(reached -> reached.boot).orElse(0L);
            return new PeerLink(
                    peer, "", node.isPresent(), 0, 0, 0, 0, 0, 0, 0, 0, 0, connection, 0, Optional.empty(), -1);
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
            return "";
        }

        @Override
        public int payloadBytesMax() {
            return 1 << 20;
        }

        @Override
        public void updatePeers(List<Member> members) {}

        @Override
        public void close() {}
    }
}
