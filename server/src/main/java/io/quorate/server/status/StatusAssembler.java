package io.quorate.server.status;

import io.quorate.admin.status.StatusNotes;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Version;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Assembles the status of this node from its {@link StatusPart}s. */
public final class StatusAssembler {
    private final NodeConfig config;
    private final List<StatusPart> parts = new CopyOnWriteArrayList<>();
    private final List<StatusPart> last;
    private volatile StatusFilter filter = status -> {};

    /** @param last the parts that come after all that are added */
    public StatusAssembler(NodeConfig config, StatusPart first, List<StatusPart> last) {
        this.config = config;
        this.last = last;
        parts.add(first);
    }

    public <T extends StatusPart> T add(T part) {
        parts.add(part);
        return part;
    }

    public void setFilter(StatusFilter filter) {
        this.filter = filter;
    }

    /** The present status, with the members' addresses for the main client protocol. */
    public StatusReply.Builder get() {
        StatusReply.Builder status = StatusReply.newBuilder()
                .setNode(config.self().value())
                .setCluster(config.cluster().name())
                .setMode(config.mode().word())
                .setStore(config.store())
                .setVersion(Version.TEXT);
        parts.forEach(part -> part.addTo(status));
        last.forEach(part -> part.addTo(status));
        filter.adapt(status);
        StatusNotes.explainConcerns(status);
        return status;
    }
}
