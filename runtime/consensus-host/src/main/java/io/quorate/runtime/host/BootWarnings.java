package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.link.Boot;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what the {@link BootHandshake} has found out about a peer, once. */
final class BootWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(BootWarnings.class);

    private record Warning(NodeId peer, String text) {}

    private final NodeId self;
    private final Consumer<String> operator;
    private volatile @Nullable Warning last;

    BootWarnings(NodeId self, Consumer<String> operator) {
        this.self = self;
        this.operator = operator;
    }

    void lostData(NodeId peer, Boot known, Boot found) {
        warn(peer, new ConsensusError.Amnesia(peer, self, known.toString(), found.toString()).message());
    }

    /** Reports a peer that disputes this node's boot, and whose own boot is unconfirmed. */
    void disputed(NodeId peer) {
        String text = "node %s remembers a start that node %s has not had, and is itself unconfirmed: it"
                + " may belong to a copy of this cluster; check the addresses";
        if (last == null) {
            warn(peer, text.formatted(peer, self));
        }
    }

    /** Ends the warning about a peer that has acknowledged this node's boot after all. */
    void acknowledgedBy(NodeId peer) {
        Warning warning = last;
        if (warning != null && warning.peer.equals(peer)) {
            last = null;
        }
    }

    private void warn(NodeId peer, String text) {
        if (!text.equals(last())) {
            last = new Warning(peer, text);
            LOG.warn("node {}: {}", self, text);
            operator.accept(text);
        }
    }

    /** The last warning that still holds; null if there is none. May be called on any thread. */
    @Nullable
    String last() {
        Warning warning = last;
        return warning == null ? null : warning.text;
    }
}
