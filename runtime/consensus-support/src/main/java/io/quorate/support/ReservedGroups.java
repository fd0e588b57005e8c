package io.quorate.support;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;

/**
 * The group numbers that Quorate's own messages use on a {@link Transport}. A node drops the messages of a group for
 * which it has no listener, so a new protocol can start with a new number.
 *
 * <p>The numbers of the key-value server are reserved only on a transport that the server uses.
 */
public final class ReservedGroups {

    /** The replicated state of the key-value server. */
    public static final int SERVER_STATE = 0;

    /** The periodic message in which a server describes itself to its peers. */
    public static final int NODE_INFO = 9;

    /** The connections and calls of clients that a server relays to a replica of their namespace. */
    public static final int RELAY = 10;

    /** The repair of damaged files. Reserved on every transport, as are all higher numbers. */
    public static final int REPAIR = ReplicaNode.GROUP_MAX + 1;

    /** The commands that a replica forwards for {@link Replica#submit}, and their results. */
    public static final int SUBMIT = REPAIR + 1;

    /** The messages of all engines of a {@link ReplicaNode}, each with a header that names its group. */
    public static final int HOSTED_ENGINES = REPAIR + 2;

    /** The forwarded commands and results of {@link Replica#submit}, for all groups of a {@link ReplicaNode}. */
    public static final int HOSTED_SUBMIT = REPAIR + 3;

    /**
     * The handshake that {@link ReplicaNode}s perform after each boot, to detect a node whose storage was wiped or
     * replaced by an older copy.
     */
    public static final int HOSTED_BOOTS = REPAIR + 4;

    /** The heartbeats between {@link ReplicaNode}s, and their requests to join a group. */
    public static final int HOSTED_NODES = REPAIR + 5;

    /** The handshake in which nodes compare their histories, before any other envelope counts. */
    public static final int HISTORY = REPAIR + 6;

    /** The {@link #CALLS} of all groups of a {@link ReplicaNode}. */
    public static final int HOSTED_CALLS = REPAIR + 7;

    /** The requests of a replica that has lost its data, for a state to join again from. */
    public static final int REJOIN = REPAIR + 8;

    /** The notes in which nodes tell each other their steps in a {@link TransportChange}. */
    public static final int TRANSPORT_CHANGE = REPAIR + 9;

    /** Several messages of {@link #HOSTED_ENGINES} and {@link #HOSTED_SUBMIT}, of any groups, as one. */
    public static final int HOSTED_BUNDLES = REPAIR + 10;

    /** Bytes without a meaning, with which a transport tests that a link carries large packets. */
    public static final int PADDING = REPAIR + 31;

    /**
     * Requests between the replicas of group 0 that are not for its engine, such as an operator's. Each further group
     * has the next number.
     */
    public static final int CALLS = 1 << 17;

    /**
     * Added to the numbers of a node with many groups that shares the transport of a single replica, as a server's
     * namespaces do.
     */
    public static final int NESTED = 1 << 29;

    /**
     * The calls of clients that a server forwards to the leader of group 0, and their answers. Each further group has
     * the next number.
     */
    public static final int FORWARDED_CALLS = 1 << 30;

    private ReservedGroups() {}
}
