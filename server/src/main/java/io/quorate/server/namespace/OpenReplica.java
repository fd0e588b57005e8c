package io.quorate.server.namespace;

import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.kv.Watches;
import io.quorate.server.lifecycle.InNamespace;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.node.Shutdown;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.ScopedScheduler;
import jakarta.inject.Singleton;
import java.util.List;

/** A running replica of a further namespace, as its node sees it. */
@Singleton
@InNamespace
final class OpenReplica implements NodeService {

    private final NestedNode.Hosted hosted;
    private final SwitchableEngine engine;
    private final Quota quota;
    private final PeerDirectory peers;
    private final List<NodeInfoPart> infoParts;
    private final Shutdown shutdown;

    private final Runnable stopFollowing;

    OpenReplica(
            NamespaceHome home,
            NestedNode.Hosted hosted,
            SwitchableEngine engine,
            Quota quota,
            PeerDirectory peers,
            List<NodeInfoPart> infoParts,
            Shutdown shutdown,
            ScopedScheduler scheduler,
            Watches watches) {
        this.hosted = hosted;
        this.engine = engine;
        this.quota = quota;
        this.peers = peers;
        this.infoParts = infoParts;
        this.shutdown = shutdown;
        DiskMonitor disk = home.node().getBean(DiskMonitor.class);
        // A full disk needs the periodic tasks to get space back.
        scheduler.follow(() -> hosted.isAsleep() && !disk.isFull());
        hosted.onAwake(scheduler::wake);
        watches.shareLimitsWith(home.node().getBean(Watches.class));
        this.stopFollowing =
                peers.follow(home.node().getBean(PeerDirectory.class), home.created().getGroup());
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
                .setBytes(quota.bytes())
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
