package io.quorate.server.overview;

import io.quorate.api.NodeId;
import io.quorate.kv.state.HistoryExtent;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Supplier;

/**
 * Warns before the histories of further namespaces fill the heap. A history cannot give way, since
 * results depend on it.
 */
@Singleton
@Replicated
final class NamespaceHeap implements StatusPart {

    /** About what a version takes beside its keys and values. */
    private static final long VERSION_BYTES = 128;

    /** The histories may take the heap divided by this number. */
    private static final int HEAP_DIVISOR = 4;

    private final NodeId self;
    private final long heapBytes;
    private final Supplier<List<HistoryExtent>> histories;

    @Inject
    NamespaceHeap(NodeId self, OpenNamespaces open) {
        this(
                self,
                ProcessLimits.current().heapBytes(),
                () ->
                        open.all().values().stream()
                                .map(replica -> replica.versions().historyExtent())
                                .toList());
    }

    NamespaceHeap(NodeId self, long heapBytes, Supplier<List<HistoryExtent>> histories) {
        this.self = self;
        this.heapBytes = heapBytes;
        this.histories = histories;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        long bytes =
                histories.get().stream()
                        .mapToLong(each -> each.bytes() + VERSION_BYTES * each.versions())
                        .sum();
        if (bytes > heapBytes / HEAP_DIVISOR) {
            StatusPart.concern(
                    status,
                    ConcernKind.NAMESPACES,
                    "the histories of namespaces take %d of the %d MiB of heap of node %s, which may run out"
                            .formatted(bytes >> 20, heapBytes >> 20, self),
                    "give the node more memory, or add nodes and rebalance",
                    "");
        }
    }
}
