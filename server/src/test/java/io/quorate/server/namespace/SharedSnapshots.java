package io.quorate.server.namespace;

import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The snapshots in the log that a node's further namespaces share, also of replicas that are not open. */
public final class SharedSnapshots {
    private SharedSnapshots() {}

    public static List<SnapshotStore> of(TestNodes nodes, int node, Path logFolder) {
        Storage storage = new TestNamespaces(nodes)
                .part(node, NamespaceHost.class)
                .node()
                .orElseThrow()
                .storage();
        return Stream.of(logFolder.toFile().list())
                .flatMap(name -> SnapshotFormat.FileName.parse(name).stream())
                .map(file -> storage.snapshots(file.group()))
                .toList();
    }
}
