package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.state.Region;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.paging.PagePool;
import io.quorate.server.paging.PagedMemory;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamespaceHeapTest {
    @TempDir
    Path folder;

    private static StatusReply status(int replicas, PagePool pages) {
        Namespace usual = Namespace.newBuilder()
                .setHistoryVersions(25_000)
                .setHistoryBytes(16 << 20)
                .addNodes(1)
                .build();
        NamespaceCatalog catalog = NamespaceCatalog.newBuilder()
                .addAllNamespaces(Collections.nCopies(replicas, usual))
                .addNamespaces(usual.toBuilder().setNodes(0, 2))
                .build();
        StatusReply.Builder status = StatusReply.newBuilder();
        new NamespaceHeap(NodeId.of(1), 512 << 20, () -> catalog, pages).addTo(status);
        return status.build();
    }

    @Test
    void moreReplicasThanWouldBePlacedAreAConcern() {
        PagePool pages = new PagePool(folder.resolve("pages"), 1 << 20);
        assertThat(status(70, pages).getConcernsList()).isEmpty();
        assertThat(status(71, pages).getConcerns(0).getProblem()).contains("257 of the 512 MiB");
    }

    @Test
    void historiesThatCannotLeaveTheHeapAreAConcern() {
        PagePool pages = new PagePool(folder.resolve("absent/pages"), 1 << 20);
        try (PagedMemory memory = new PagedMemory(pages)) {
            Bytes written = Bytes.utf8("x".repeat(3_500_000));
            Region region = memory.allocate(written.size());
            region.put(0, written);
            assertThat(region.get(0, written.size())).isEqualTo(written);
            assertThat(status(1, pages).getConcerns(0).getProblem()).contains("take 3 of the 512 MiB");
        }
        assertThat(status(1, pages).getConcernsList()).isEmpty();
    }
}
