package io.quorate.server.node;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Container;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.thread.DaemonThreads;
import io.quorate.server.thread.ThreadScheduler;
import io.quorate.support.ReservedGroups;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A running node: the handle by which its owner observes and stops it. */
public final class Node implements AutoCloseable {

    /** The group of the namespace {@code default}. */
    public static final int GROUP = ReservedGroups.SERVER_STATE;

    private final NodeConfig config;
    private final Container container;
    private final KvReplica replica;
    private final CompletionStage<NodeStop> stopped;
    private final BooleanSupplier mayRejoin;

    Node(NodeConfig config, Container container, BooleanSupplier mayRejoin) {
        this.mayRejoin = mayRejoin;
        this.config = config;
        this.container = container;
        this.replica = container.start(DefaultReplica.Joined.class).replica();
        this.stopped = replica.shutdown()
                .onFailure(task -> DaemonThreads.named("stop").newThread(task).start())
                .thenApply(NodeStop::new);
    }

    /**
     * Starts a node. If its files are damaged, it repairs them first. If it has lost data, and {@code quorate cluster
     * replace} has made it a learner, it sets its files aside and rejoins from the leader's snapshot. Both wait for
     * peers, until the thread is interrupted. If one of the node's components cannot start, those already started are
     * closed.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Diverged} if its state has diverged from
     *     that of its peers, and was not {@linkplain #rebuild rebuilt} since
     * @throws RuntimeException the exception of the component that could not start
     */
    public static Node start(NodeConfig config) {
        return start(config, true);
    }

    /**
     * As {@link #start(NodeConfig)}.
     *
     * @param mayRejoin false keeps the files of a node that has lost data, which then does not run
     */
    public static Node start(NodeConfig config, boolean mayRejoin) {
        return new NodeHost(config, mayRejoin, ThreadScheduler::new).start();
    }

    /**
     * Gives a stopped node the state of another member, and sets its own aside. Its log and its votes stay, and are
     * repaired first if they are damaged. A call that has failed can be repeated, and resumes the download. Start the
     * node afterwards.
     *
     * @return the position of the new state
     * @throws io.quorate.api.ConsensusException if the node runs, or its log is beyond repair
     * @throws IllegalStateException if the node has no log, or no member gives its state; the message says why
     */
    public static long rebuild(NodeConfig config) {
        return new NodeRebuild(config).run();
    }

    /**
     * Whether another start is worth trying if this node stops with {@link ConsensusError.Amnesia}. A node whose folder
     * is an older copy learns of that only while it runs, and rejoins at its next start. False if this start has
     * rejoined, has tried in vain although it knew of its loss, or could not.
     */
    public boolean mayRejoin() {
        return mayRejoin.getAsBoolean();
    }

    /**
     * Completes when this node has stopped permanently because of an error. It then serves no clients, but keeps its
     * ports and files until its owner closes it, which a callback of this stage may do. Does not complete if the owner
     * closes the node first.
     */
    public CompletionStage<NodeStop> stopped() {
        return stopped;
    }

    /** The reason why this node serves no clients, if its state differs from that of its peers. */
    public Optional<ConsensusError.Diverged> diverged() {
        return replica.divergence().divergence();
    }

    Container container() {
        return container;
    }

    AccessControl accessControl() {
        return replica.gate().access();
    }

    public NodeConfig config() {
        return config;
    }

    /** The address at which clients are served, {@code host:port}. */
    public String clientAddress() {
        return replica.ports().clientAddress();
    }

    /** The address at which clients are served over a protocol; empty if they are not. */
    public Optional<String> clientAddress(String protocol) {
        return replica.ports().clientAddress(protocol);
    }

    /** The address of the node's pages over HTTP, {@code host:port}; empty if it has none. */
    public Optional<String> httpAddress() {
        return replica.ports().httpAddress();
    }

    /** The status of the engine; empty for a standalone node. */
    public Optional<EngineStatus> engineStatus() {
        return replica.consensus().switchable().map(ConsensusEngine::status);
    }

    /**
     * Cuts the node off from its peers and clients, and then closes it. This is as close to a crash as a node can come
     * while its process lives.
     */
    public void kill() {
        replica.shutdown().kill();
        close();
    }

    /**
     * Closes the node, its front ends first. A leader first transfers leadership, if another node can take over within
     * {@value io.quorate.server.group.LeadershipHandover#SECONDS_MAX} s; clients get the new leader's address. Closing
     * again does nothing.
     */
    @Override
    public void close() {
        replica.shutdown().transferLeadership();
        container.close();
    }
}
