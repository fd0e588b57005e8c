package io.quorate.server.namespace;

import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.EngineStatus;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.lifecycle.InNamespace;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.node.Shutdown;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.List;

/** A running replica of a further namespace, as its node sees it. */
@Singleton
@InNamespace
final class OpenReplica implements NodeService {

    private static final long SIZE_PERIOD_MILLIS = 2_000;

    private final NestedNode.Hosted hosted;
    private final SwitchableEngine engine;
    private final VersionedStore store;
    private final PeerDirectory peers;
    private final List<NodeInfoPart> infoParts;
    private final Shutdown shutdown;
    private final Scheduler scheduler;
    private final Runnable stopFollowing;
    private volatile long bytes;
    private volatile long countedPosition = -1;

    OpenReplica(
            NamespaceHome home,
            NestedNode.Hosted hosted,
            SwitchableEngine engine,
            VersionedStore store,
            PeerDirectory peers,
            List<NodeInfoPart> infoParts,
            Shutdown shutdown,
            Scheduler scheduler) {
        this.hosted = hosted;
        this.engine = engine;
        this.store = store;
        this.peers = peers;
        this.infoParts = infoParts;
        this.shutdown = shutdown;
        this.scheduler = scheduler;
        this.stopFollowing =
                peers.follow(home.node().getBean(PeerDirectory.class), home.created().getGroup());
    }

    @Override
    public void start() {
        scheduler.everyBlocking(SIZE_PERIOD_MILLIS, this::countBytes);
    }

    private void countBytes() {
        long position = store.appliedPosition();
        if (position != countedPosition) {
            bytes = store.stats().size().bytes();
            countedPosition = position;
        }
    }

    EngineStatus status() {
        return engine.status();
    }

    Shutdown shutdown() {
        return shutdown;
    }

    ReplicaState.Builder state() {
        EngineStatus status = status();
        return ReplicaState.newBuilder()
                .setBytes(bytes)
                .setApplied(status.applied())
                .setLeading(status.leading())
                .setVotes(status.membership().voters().contains(status.node()))
                .setAsleep(hosted.isAsleep())
                .setEngine(engine.generation().map(Generation::engine).orElse(""));
    }

    /** The fields of the node's report that belong to this group. */
    NodeInfo.Builder info() {
        NodeInfo.Builder info = NodeInfo.newBuilder();
        peers.describeSelf(info);
        infoParts.forEach(part -> part.addTo(info));
        return info;
    }

    @Override
    public void stop() {
        stopFollowing.run();
    }
}
