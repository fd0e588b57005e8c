package io.quorate.server.status;

import io.quorate.admin.status.StatusNotes;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Version;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Assembles the status of this node from its {@link StatusPart}s. */
@Singleton
public final class NodeStatus {
    private final NodeConfig config;
    private final List<StatusPart> parts;
    private final Optional<StatusFilter> filter;

    NodeStatus(NodeConfig config, List<StatusPart> parts, Optional<StatusFilter> filter) {
        this.filter = filter;
        this.config = config;
        this.parts = parts;
    }

    /** The present status, with the members' addresses for the main client protocol. */
    public StatusReply.Builder get() {
        StatusReply.Builder status =
                StatusReply.newBuilder()
                        .setNode(config.self().value())
                        .setCluster(config.cluster().name())
                        .setMode(config.mode().word())
                        .setStore(config.store())
                        .setVersion(Version.TEXT);
        parts.forEach(part -> part.addTo(status));
        filter.ifPresent(last -> last.adapt(status));
        StatusNotes.explainConcerns(status);
        return status;
    }
}
