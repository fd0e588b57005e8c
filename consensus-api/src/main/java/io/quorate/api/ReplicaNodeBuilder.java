package io.quorate.api;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Configures and starts a {@link ReplicaNode}. Its defaults are those of {@link ReplicaBuilder}; the storage is always
 * {@code wal}.
 */
public abstract class ReplicaNodeBuilder {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected ReplicaNodeBuilder() {}

    /** Sets the cluster's name, {@code quorate} by default. Nodes of different clusters refuse each other. */
    public abstract ReplicaNodeBuilder cluster(String name);

    /**
     * Sets when this node's replica of a new group begins: by default once {@linkplain FoundingRule#ALL all voters}
     * have {@linkplain ReplicaNode#add added} the group.
     */
    public abstract ReplicaNodeBuilder founding(FoundingRule rule);

    /** Selects the default engine, for groups that are added without naming an engine. */
    public abstract ReplicaNodeBuilder engine(String name);

    /**
     * Sets this node's settings for the named engine. They apply to every group that runs on that engine, whether the
     * group started with it or switched to it later.
     */
    public abstract ReplicaNodeBuilder engineSettings(String name, Map<String, String> settings);

    /** Selects the transport between the nodes, with its default settings. */
    public abstract ReplicaNodeBuilder transport(String name);

    /** Selects the transport. Settings that are not given keep their defaults. */
    public abstract ReplicaNodeBuilder transport(String name, Map<String, String> settings);

    /** As {@link ReplicaBuilder#transportChange}, for all groups at once. */
    public abstract ReplicaNodeBuilder transportChange(TransportChange change);

    /** Sets settings of the storage {@code wal}. */
    public abstract ReplicaNodeBuilder storageSettings(Map<String, String> settings);

    /** Sets the limits of each group for commands and pending requests. */
    public abstract ReplicaNodeBuilder limits(EngineLimits limits);

    /** Sets the limits for messages. The largest payload must be able to hold the largest command. */
    public abstract ReplicaNodeBuilder limits(TransportLimits limits);

    /** Sets each group's timeout of {@link Replica#submit} and of reads, and its limits for idempotency keys. */
    public abstract ReplicaNodeBuilder limits(SubmitLimits limits);

    /**
     * Sets the limits that all groups share: memory, log size, threads, and the time after which a silent node counts
     * as down.
     */
    public abstract ReplicaNodeBuilder limits(NodeLimits limits);

    /**
     * Sets whether this node transfers and accepts leaderships until all nodes lead equally many groups. It does by
     * default, unless one of its groups has a {@code priority}.
     */
    public abstract ReplicaNodeBuilder balanceLeaders(boolean balances);

    /**
     * Makes {@link #start} delete this node's replicas of these groups, without repairing them first. Use it for a
     * single start, if a group's records are damaged and no peer has them.
     */
    public abstract ReplicaNodeBuilder removeGroups(Set<Integer> groups);

    /** As {@link ReplicaBuilder#digestInterval}, for each group. */
    public abstract ReplicaNodeBuilder digestInterval(Duration interval);

    /** As {@link #admin(String, Map)}, with the default settings: for this machine only. */
    public abstract ReplicaNodeBuilder admin(String address);

    /** As {@link ReplicaBuilder#admin(String, Map)}. The one port serves all open groups. */
    public abstract ReplicaNodeBuilder admin(String address, Map<String, String> settings);

    /** As {@link #clientPort(String, Map)}, with the default settings: for this machine only. */
    public abstract ReplicaNodeBuilder clientPort(String address);

    /** As {@link ReplicaBuilder#clientPort(String, Map)}. The one port serves all open groups. */
    public abstract ReplicaNodeBuilder clientPort(String address, Map<String, String> settings);

    /** As {@link ReplicaBuilder#backups}, for each open group. */
    public abstract ReplicaNodeBuilder backups(Map<String, String> settings);

    /**
     * Starts the node, without opening any of its groups. A damaged log is rewritten first, and a group that has lost
     * commands fetches them in {@link ReplicaNode#open}.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if a name, a setting or an address is wrong,
     *     before anything is opened; otherwise with the error of the part that failed
     */
    public abstract ReplicaNode start();
}
