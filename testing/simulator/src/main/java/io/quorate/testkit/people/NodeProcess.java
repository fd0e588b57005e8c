package io.quorate.testkit.people;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.runtime.start.Opening;
import io.quorate.runtime.start.ReplicaStart;
import io.quorate.support.ReservedGroups;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.ComputerProcess;
import io.quorate.testkit.sim.CrashMode;
import io.quorate.testkit.sim.Fault;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One process of a {@link Node}. It runs the real {@link ReplicaStart}, which may open the folder more than once, each
 * time as a new {@link NodeReplica}, and rejoin in between.
 */
final class NodeProcess extends ComputerProcess implements ReplicaStart.Host<NodeReplica> {

    private final PeopleWorld world;
    private final Node node;
    private final SimRejoin rejoin;

    /** The latest opening of the folder, which may be closed. */
    private @Nullable NodeReplica replica;

    private UUID token = new UUID(0, 0);
    private boolean hasRefused;

    NodeProcess(PeopleWorld world, Node node, int serial) {
        super(world.fleet(), node, serial, node.config().members());
        this.world = world;
        this.node = node;
        this.rejoin = new SimRejoin(world, node, this);
    }

    @Override
    public NodeId id() {
        return node.id();
    }

    /** The replica, if its engine has started. */
    Optional<NodeReplica> running() {
        return Optional.ofNullable(replica).filter(NodeReplica::isStarted);
    }

    @Override
    public boolean isStarted() {
        return running().isPresent();
    }

    SimRejoin rejoin() {
        return rejoin;
    }

    /** Fails the world for what this process does, as a clause without a subject. */
    void fail(String act) {
        if (!isDead()) {
            world.fleet().fail(node + " " + act);
        }
    }

    // ---- starting and stopping ----

    void start() {
        boot(() -> ReplicaStart.begin(
                        this, new ReplicaStart.Environment(newLanes()::loop, this::newLanes, world::newId))
                .whenComplete((started, failure) -> onStarted(failure)));
    }

    private void onStarted(@Nullable Throwable failure) {
        if (failure == null) {
            return;
        }
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof ConsensusException known) {
            onFailed(known.error());
        } else {
            fail("cannot start: " + cause + " at " + List.of(cause.getStackTrace()));
        }
    }

    @Override
    public NodeReplica open(Opening opening) {
        rejoin.onOpening();
        Boot boot = world.newBoot(node.folder(), id());
        NodeReplica opened = new NodeReplica(world, node, this, boot);
        replica = opened;
        present(BootTokens.of(boot.id()));
        world.onStarting(opened);
        node.log("starts as " + boot.id() + " with " + node.config());
        opened.open(opening);
        if (world.blindSpots().isAloneAndOutdated(opened)) {
            refuse();
        }
        return opened;
    }

    @Override
    public void close(NodeReplica lost) {
        lost.close();
    }

    @Override
    public Optional<CompletionStage<?>> repair(ConsensusError.Corrupt damage) {
        return Optional.empty();
    }

    @Override
    public Optional<RejoinHost> rejoinHost() {
        return Optional.of(rejoin);
    }

    @Override
    public void stop() {
        running().ifPresent(open -> run(open::close));
        if (!isDead()) {
            end(CrashMode.KEEP_ALL);
        }
    }

    /** Crashes the process before the {@code effects}-th of its next messages and writes. */
    void dieSoon(int effects) {
        dieAtEffect(effects, false);
    }

    void onFailed(ConsensusError error) {
        if (isDead()) {
            return;
        }
        node.log("fails: " + error.message());
        if (error instanceof ConsensusError.StorageFailed || error instanceof ConsensusError.DiskFull) {
            if (!world.fleet().has(Fault.DISK_ERROR)) {
                fail("fails on a sound disk: " + error.message());
            }
            end(node.drawCrashMode());
            return;
        }
        if (!Objects.requireNonNull(replica).hasCause(error)) {
            fail("is intact, but stops: " + error.message());
        }
        world.count("refusals for " + error.getClass().getSimpleName());
        refuse();
    }

    private void refuse() {
        hasRefused = true;
        end(CrashMode.KEEP_ALL);
    }

    @Override
    protected void onEnded(CrashMode mode) {
        node.onEnded(mode, hasRefused);
        rejoin.onEnded(hasRefused);
    }

    // ---- messages ----

    /** Prepares the transport for its next user, who presents this token. */
    void present(UUID next) {
        token = next;
        transport().updatePeers(node.config().members());
    }

    @Override
    protected UUID bootToken() {
        return token;
    }

    @Override
    protected String address() {
        return node.as(Member.Role.LEARNER).address();
    }

    @Override
    protected Computer machineOf(Member peer) {
        return node.resolve(peer);
    }

    @Override
    protected Optional<String> problemOf(Member peer) {
        return node.resolve(peer).process() == null ? Optional.of("connection refused") : Optional.empty();
    }

    @Override
    protected void onSend(Envelope envelope) {
        if (envelope.group() == ReservedGroups.REJOIN) {
            rejoin.onSend(envelope);
        } else if (replica != null && !replica.isDead()) {
            replica.onSend(envelope);
        }
    }

    @Override
    protected boolean receive(Channel channel, Envelope envelope, UUID presented) {
        // A handshake refuses a caller that expects the former owner of this address.
        if (!envelope.to().equals(id())) {
            return false;
        }
        // A process that rejoins has no folder open, so nothing about it must be withheld.
        Optional<NodeReplica> sender = world.senderOf(presented);
        if (envelope.group() == ReservedGroups.REJOIN) {
            sender.ifPresent(rejoin::onAnswerFrom);
        } else if (sender.isPresent() && isStarted()) {
            if (!running().orElseThrow().mayReceive(sender.get(), envelope)) {
                return false;
            }
        }
        return super.receive(channel, envelope, presented);
    }
}
