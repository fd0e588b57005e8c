package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.NodeStatus;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.support.ReservedGroups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A node with many groups that runs beside a single replica, on that replica's transport and with a log of its own. Its
 * members are known by their IDs alone, and its state machines do without the library's sessions. Thread-safe.
 * Internal.
 *
 * <p>A node that has lost this log keeps its ID. That is safe because it begins without groups, and gets one back only
 * as a learner; see the package {@code placement}.
 *
 * @hidden
 */
public final class NestedNode implements AutoCloseable {

    /** A request to a group's leader is given up after this many silence timeouts. */
    private static final int REQUEST_TIMEOUTS = 5;

    /** A join needs two decisions, between other nodes' requests, and begins anew if it is given up. */
    private static final int JOIN_TIMEOUTS = 20;

    private final GroupNode node;
    private final SharedParts parts;

    /** The nodes that were last given to {@link #setWitnesses}. Guarded by this. */
    private List<Member> witnesses = List.of();

    /**
     * Which log a node has, and how far it has got. Internal.
     *
     * @param writes decreases only if data is lost
     * @hidden
     */
    public record LogMark(UUID incarnation, long writes) {
        static LogMark of(SharedStorage log) {
            return new LogMark(log.storage().incarnation(), log.batches());
        }
    }

    /**
     * Decides whether a node may start on a log, before its boot is recorded there. Either method refuses by throwing.
     * Internal.
     *
     * @hidden
     */
    public interface LogCheck {
        void accept(LogMark found);

        /**
         * Is called if the log is new. Returns a positive number that is higher than that of any earlier log of this
         * node, so that peers accept the new one in its place.
         */
        long number();
    }

    /**
     * The members of a group, as its leader has confirmed them with a decided no-op. Internal.
     *
     * @hidden
     */
    public static final class Confirmed {
        private final int group;
        private final NodeMessage.Members answer;

        private Confirmed(int group, NodeMessage.Members answer) {
            this.group = group;
            this.answer = answer;
        }

        public Membership members() {
            return answer.members();
        }

        /** The position of the no-op. */
        public long position() {
            return answer.position();
        }
    }

    /**
     * A replica that is built, and that its owner starts and closes. Internal.
     *
     * @hidden
     */
    public final class Hosted implements AutoCloseable {
        private final HostedGroup hosted;

        private Hosted(HostedGroup hosted) {
            this.hosted = hosted;
        }

        /** Start and close it only through this object. */
        public Group group() {
            return hosted.group();
        }

        public void start() {
            node.startPrepared(hosted);
        }

        public boolean isAsleep() {
            return hosted.isAsleep();
        }

        /** Sets the listener for the end of each sleep. It must not block. */
        public void onAwake(Runnable listener) {
            hosted.host().setOnAwake(listener);
        }

        /**
         * Sets the check of each node that prepares to join while this replica leads. It returns the reason for a
         * refusal, and must not block.
         */
        public void checkJoiners(Function<NodeId, Optional<String>> check) {
            hosted.checkJoiners(check);
        }

        @Override
        public void close() {
            hosted.closeAndWait();
        }
    }

    private NestedNode(GroupNode node) {
        this.node = node;
        this.parts = node.parts();
    }

    /** What a plan's {@code transports} must be, given the transport of the replica beside it. */
    public static BiFunction<UUID, String, Transport> transportsOn(GatedTransport outer) {
        return (boot, engine) -> new NestedTransport(outer, boot);
    }

    /** A node as a voter of such groups. Its address is only a name, so it is never outdated. */
    public static Member voter(NodeId id) {
        return Member.voter(id, "node-" + id);
    }

    /** Starts a node on real files and threads, after any repair. */
    public static NestedNode start(NodePlan plan, LogCheck check) {
        return new NestedNode(new NodeStart(plan, storage -> admit(storage, check)).start());
    }

    /** As {@link #start(NodePlan, LogCheck)}, on the given parts. */
    public static NestedNode start(NodePlan plan, NodeEnvironment environment, SharedStorage storage, LogCheck check) {
        admit(storage, check);
        Transport transport =
                plan.transports().apply(BootTokens.of(storage.storage().opening()), SharedStorage.OWNER);
        return new NestedNode(GroupNode.start(plan, environment, storage, transport));
    }

    private static void admit(SharedStorage log, LogCheck check) {
        check.accept(LogMark.of(log));
        Storage storage = log.storage();
        if (storage.note(ReservedGroups.HOSTED_BOOTS).isEmpty()) {
            Incarnations.replaceAt(check.number(), storage, ReservedGroups.HOSTED_BOOTS);
        }
    }

    public NodeId self() {
        return parts.self();
    }

    /** The storage that all groups share. */
    public Storage storage() {
        return parts.storage().storage();
    }

    /** Whether a node is this one, or a peer in contact with it. */
    public boolean isUp(NodeId other) {
        return parts.peers().isAlive(other);
    }

    /** Whether records of any group wait for a sync. */
    public boolean awaitsSync() {
        return parts.storage().awaitsSync();
    }

    public LogMark logMark() {
        return LogMark.of(parts.storage());
    }

    /**
     * Keeps these nodes told of this node's boot and writes, whether or not they share a group with it. So they would
     * notice an older copy of its log.
     */
    public synchronized void setWitnesses(List<NodeId> nodes) {
        List<Member> next = voters(nodes);
        parts.peers().replaceMembers(witnesses, next);
        witnesses = next;
    }

    /** Whether a peer has acknowledged this boot. */
    public boolean isAcknowledged() {
        return parts.peers().all().stream().anyMatch(PeerNode::knowsThisBoot);
    }

    public boolean stores(int group) {
        return parts.catalog().contents().get(group) != null;
    }

    /** See {@link io.quorate.api.ReplicaNode#groups}. */
    public SortedSet<Integer> groups() {
        return node.groups();
    }

    public NodeStatus status() {
        return node.status();
    }

    /** Why all groups have stopped; empty while the node runs. */
    public Optional<ConsensusError> failure() {
        return node.failure();
    }

    /** Lets other nodes lead the groups that are awake. Completes whether or not they do. */
    public CompletionStage<Void> handOver() {
        return CompletableFuture.allOf(node.openGroups().stream()
                .filter(group -> !group.isAsleep())
                .map(group -> group.engine()
                        .handOver()
                        .handle((done, failure) -> group)
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Stores a new group whose only member is this node. Blocks. */
    public void found(int group, String engine, Map<String, String> settings) {
        node.found(group, engine, settings);
    }

    /**
     * Gives a group that was just {@linkplain #found founded} its first state. Blocks. Unless this returns, the group
     * must be {@linkplain #remove removed}, also after a crash.
     */
    public void beginWith(int group, long position, JoinPoint.State state) {
        node.beginWith(group, position, state);
    }

    /**
     * Builds the replica of a stored group. Blocks.
     *
     * @param blank a command that changes nothing
     */
    public Hosted prepare(int group, StateMachine state, Bytes blank) {
        return new Hosted(node.prepare(group, state, blank));
    }

    /** Whether a group has lost records of its log, and so cannot be opened before its repair. */
    public boolean hasGaps(int group) {
        return parts.catalog().contents().logWithGaps(group).isPresent();
    }

    /** See {@link GroupNode#repairSnapshot}. */
    public Optional<CompletableFuture<Void>> repair(int group) {
        return node.repairSnapshot(group);
    }

    /** Deletes the log and the snapshots of a closed replica. Blocks. */
    public void remove(int group) {
        node.remove(group);
    }

    /**
     * Asks a group for its members.
     *
     * @param nodes those that may lead it
     */
    public CompletionStage<Confirmed> confirmMembers(int group, List<NodeId> nodes) {
        return limited(node.confirmMembers(group, voters(nodes))).thenApply(answer -> new Confirmed(group, answer));
    }

    /** Replaces the members, unless they have changed since they were confirmed. */
    public CompletionStage<?> changeMembers(Confirmed before, List<Member> after) {
        return limited(node.changeMembers(before.group, before.answer, after));
    }

    /** Makes this node a learner of a group, and stores its empty replica. */
    public CompletionStage<?> join(Confirmed group) {
        return limited(node.requestJoin(group.group, group.members().members()), JOIN_TIMEOUTS);
    }

    /**
     * Whether an open replica has durably caught up with the position at which it joined. Until then it ignores peers
     * that lag, and so must not become a voter.
     */
    public CompletionStage<Boolean> hasJoined(int group) {
        Optional<HostedGroup> open = node.openGroup(group);
        return limited(CompletableFuture.supplyAsync(
                () -> open.filter(replica -> !replica.isJoining() && !replica.isClosed())
                        .isPresent(),
                parts.control()::storage));
    }

    private static List<Member> voters(List<NodeId> nodes) {
        return nodes.stream().map(NestedNode::voter).toList();
    }

    private <T> CompletableFuture<T> limited(CompletableFuture<T> request) {
        return limited(request, REQUEST_TIMEOUTS);
    }

    private <T> CompletableFuture<T> limited(CompletableFuture<T> request, int timeouts) {
        long nanos = timeouts * parts.timeoutNanos();
        parts.control()
                .loopAfter(
                        nanos,
                        () -> request.completeExceptionally(
                                new ConsensusError.Timeout(Duration.ofNanos(nanos)).asException()));
        return request;
    }

    /** Closes the groups that are still open, and the log. The shared transport stays open. */
    @Override
    public void close() {
        node.close();
    }
}
