package io.quorate.server.overview;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.paging.PagePool;
import io.quorate.server.placement.ReplicaHeap;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/** Warns when further namespaces may take more of the heap than is set aside for them. */
@Singleton
@Replicated
final class NamespaceHeap implements StatusPart {
    private final NodeId self;
    private final long heapBytes;
    private final Supplier<NamespaceCatalog> catalog;
    private final PagePool pages;

    @Inject
    NamespaceHeap(NodeId self, LocalCatalog catalog, PagePool pages) {
        this(self, ProcessLimits.current().heapBytes(), catalog::known, pages);
    }

    NamespaceHeap(NodeId self, long heapBytes, Supplier<NamespaceCatalog> catalog, PagePool pages) {
        this.self = self;
        this.heapBytes = heapBytes;
        this.catalog = catalog;
        this.pages = pages;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        long reserved = catalog.get().getNamespacesList().stream()
                .filter(each -> each.getNodesList().contains(self.value()))
                .mapToLong(ReplicaHeap::of)
                .sum();
        if (reserved > ReplicaHeap.limitOf(heapBytes)) {
            warn(
                    status,
                    "the replicas of namespaces may come to take",
                    reserved,
                    "give the node more memory, or add nodes and rebalance");
        }
        pages.overflow()
                .ifPresent(overflow -> warn(
                        status,
                        "the histories of namespaces take",
                        overflow.bytes(),
                        "let the node write to its folder again: " + overflow.why()));
    }

    private void warn(StatusReply.Builder status, String subject, long bytes, String advice) {
        StatusPart.concern(
                status,
                ConcernKind.NAMESPACES,
                "%s %d of the %d MiB of heap of node %s, which may run out"
                        .formatted(subject, bytes >> 20, heapBytes >> 20, self),
                advice,
                "");
    }
}
