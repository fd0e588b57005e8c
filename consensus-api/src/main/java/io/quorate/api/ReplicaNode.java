package io.quorate.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A node that hosts the {@link Replica}s of many groups, each with its own state machine, members and engine, as in
 * multi-Raft. They share one transport, one log and a fixed number of threads, and an idle group sleeps: it is paused
 * until something wakes it, such as a request or the failure of its leader.
 *
 * <pre>{@code
 * List<Member> nodes = Member.voters("host1:7100", "host2:7100", "host3:7100");
 * try (ReplicaNode node =
 *         ReplicaNode.builder(NodeId.of(1), nodes, Path.of("/var/lib/shards"))
 *                 .transport("grpc", Map.of("insecure", "true")) // no TLS: trusted networks only
 *                 .start()) {
 *     boolean hasMovedAway = node.hasHosted(7) && !node.groups().contains(7);
 *     if (!hasMovedAway) {
 *         Replica shard = node.add(7, nodes, counter);
 *         Bytes result = shard.submit(Bytes.utf8("add 1")).toCompletableFuture().join();
 *     }
 * }
 * }</pre>
 *
 * <p>Any thread may call any method. The methods that add, open, join, change, replace, remove or destroy are blocking.
 * On failure they throw a {@link ConsensusException}; if its error is {@link ConsensusError.Invalid}, nothing has
 * changed.
 */
public abstract class ReplicaNode implements AutoCloseable {

    /** The highest number of a group. */
    public static final int GROUP_MAX = (1 << 16) - 1;

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected ReplicaNode() {}

    /**
     * Creates a builder for a node.
     *
     * @param self this node's ID
     * @param nodes this node, and the other nodes that are known now. A group may also have members that are not in
     *     this list
     * @param folder the directory for its log, which nothing else may use; created if it is missing
     */
    public static ReplicaNodeBuilder builder(NodeId self, List<Member> nodes, Path folder) {
        return ReplicaRuntime.find().node(self, nodes, folder);
    }

    /**
     * As {@link #add(int, List, StateMachine, String, Map)}, with the engine of the node's builder, or else the only
     * one on the class path.
     */
    public abstract Replica add(int group, List<Member> members, StateMachine stateMachine);

    /**
     * Creates this node's replica of a new group, durably, and opens it. Call it on each member, with the same members
     * and engine. The group begins once all its voters have added it, or {@link Replica#found} is called. If the node
     * stores that group already, this opens it.
     *
     * <p>A number whose replica this node has {@linkplain #remove removed} is refused, since its group goes on
     * elsewhere; see {@link #hasHosted} and {@link #destroy}.
     *
     * @param group from 0 to {@link #GROUP_MAX}
     * @param members the members that the group begins with, including this node
     * @param engine the engine that a new group begins with; a stored group runs the one that its data name
     * @param settings the group's settings for that engine, which are stored with it, and override the node's. For a
     *     stored group they replace the stored ones, unless they are empty. Those of another engine than the group's
     *     first are not stored, and last until the replica closes
     */
    public abstract Replica add(
            int group, List<Member> members, StateMachine stateMachine, String engine, Map<String, String> settings);

    /**
     * Opens one of the {@link #groups}, after a restart or after its replica was closed. If its log or snapshot is
     * damaged, this blocks until a peer has supplied what is lost, or the thread is interrupted.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the group is open, or if its closed replica is
     *     still in a call of its state machine; with {@link ConsensusError.Corrupt} if it is damaged, and has no other
     *     member
     */
    public abstract Replica open(int group, StateMachine stateMachine);

    /**
     * Makes this node a learner of a group that runs on other nodes, and waits until it has caught up. The group's
     * leader can then make it a voter, with {@link #changeMembers}. After a timeout or a crash, call this again,
     * however far the move had come: a voter stays a voter.
     *
     * <p>The group may be open already, as after a restart. Given the state machine of the open replica, this returns
     * that replica. Given an empty one in memory, it closes the replica and opens it with that one.
     *
     * @param members the group's present members; the leader must be among them
     * @throws ConsensusException with {@link ConsensusError.Timeout}, or with {@link ConsensusError.Invalid} if the
     *     group has this node as a voter, but the node does not store it
     */
    public abstract Replica join(int group, List<Member> members, StateMachine stateMachine, Duration timeout);

    /**
     * Changes the members of an open group, whichever node leads it. This node asks the leader to call
     * {@link ConsensusEngine#changeMembership}, and retries through elections. A node must {@link #join} before it
     * becomes a voter. A change that has taken effect succeeds when it is repeated.
     *
     * @throws ConsensusException with {@link ConsensusError.Timeout} if the change may still take effect, with
     *     {@link ConsensusError.StaleMembership} if the members have changed since, possibly by a part of this change,
     *     or with {@link ConsensusError.Invalid} if the leader refuses it
     */
    public abstract void changeMembers(int group, MembershipChange change, Duration timeout);

    /**
     * As {@link #replace(NodeId, Set, IntFunction, IntFunction, Duration, Consumer)}, without settings of this node for
     * single groups.
     */
    public abstract ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            Duration timeout,
            Consumer<ReplacementStatus> progress);

    /**
     * Puts this node in the place of one that has lost its data, and returns when each group is done or has failed. In
     * each group, this node joins, catches up and becomes a voter or a learner as the lost node was, and the lost node
     * is removed. This node needs a new ID, and may have the lost one's address.
     *
     * <p>A group that fails holds up no other, and is named in the result. After that, an interrupt or a crash, call
     * this again with the same groups: what is done already changes nothing. The replicas stay open, also those of
     * groups that have failed; see {@link #replica}. One that is still being restored or repaired opens later. The
     * three functions run on the calling thread.
     *
     * @param groups the groups of which the lost node was a member
     * @param stateMachines returns the state machine of a group that is about to be opened, which must be empty unless
     *     this node has had the group open before. It is not called for a group that is open
     * @param settings returns this node's own settings for a group's first engine, which are stored with a new replica.
     *     The peers supply all settings of the group but its {@code priority}
     * @param timeout how long a group may take from its turn on. It begins anew whenever another group is done, and
     *     must suffice to transfer or restore four states at once
     * @param progress receives the status after each change
     * @throws ConsensusException with {@link ConsensusError.Invalid} if {@code lost} is this node, or another call is
     *     running; with another error if this node has stopped
     */
    public abstract ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            IntFunction<Map<String, String>> settings,
            Duration timeout,
            Consumer<ReplacementStatus> progress);

    /**
     * Deletes this node's replica of a group that goes on without it, once the group's leader has confirmed that this
     * node is no voter. It closes the replica if it is open, and deletes its log and snapshots permanently. Does
     * nothing if the node does not store the group. The caller must delete any state that the state machine keeps on
     * disk.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if this node is a voter, or with
     *     {@link ConsensusError.Timeout} if no leader answers within 30 s; nothing is deleted then
     */
    public abstract void remove(int group);

    /**
     * Deletes this node's replica of a group as {@link #remove} does, but without asking anyone, even if it is a voter
     * or holds the only copy. To end a group, call this on all its members.
     *
     * <p>Until this node closes, {@link #add} then accepts the number for a new, empty group. To use the number after a
     * restart, call this again.
     */
    public abstract void destroy(int group);

    /** The numbers of the groups that this node stores, whether they are open or not. */
    public abstract SortedSet<Integer> groups();

    /**
     * Whether this node stores a group with this number, or ever has. If it has had the group and no longer stores it,
     * {@link #add} refuses the number.
     */
    public abstract boolean hasHosted(int group);

    /** The replica of a group, if it is open. Closing it leaves the node and the group's data alone. */
    public abstract Optional<Replica> replica(int group);

    /** Counts the groups by their state. This visits all of them. */
    public abstract NodeStatus status();

    /** The history that this node shares with its peers, for all its groups. It has none until it has met a peer. */
    public abstract HistoryStatus history();

    /** As {@link Replica#transport}. */
    public abstract TransportStatus transport();

    /** As {@link Replica#transportChange}, for this node and its peers. */
    public abstract Optional<TransportChangeStatus> transportChange();

    /** The status of the links to all peers. */
    public abstract List<PeerLink> links();

    /**
     * As {@link Replica#awaitStop}, for this node. A group that fails or is closed does not end the wait.
     *
     * @throws ConsensusException with its {@link NodeStatus#failure}, if it stops by itself; it must still be closed
     */
    public abstract void awaitStop() throws InterruptedException;

    /**
     * Transfers leadership of the groups that this node leads and that are not asleep, gives submitted commands a
     * moment to complete, and closes all replicas, the transport and the log. A second call only waits for the first.
     * Failures and threads are treated as by {@link Replica#close}.
     */
    @Override
    public abstract void close();
}
