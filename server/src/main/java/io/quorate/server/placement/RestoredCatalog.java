package io.quorate.server.placement;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceRestore;
import io.quorate.admin.v1.NodeRoom;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ClusterId;
import io.quorate.api.Providers;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.catalog.Tombstones;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plans the catalog with which a restored cluster begins. A namespace that comes back is founded again, as if it were
 * just created from its backup.
 *
 * <p>Invariants: the result is the same on each machine. An entry is ready exactly if it is left behind, and its group
 * is then below those of all others.
 */
public final class RestoredCatalog {
    /** The nodes do not run yet, so their room is unknown. */
    private static final long HEAP_BYTES = 1L << 50;

    private final ClusterId cluster;
    private final NamespaceCatalog saved;
    private final Map<Integer, NamespaceNode> nodes = new TreeMap<>();
    private final NamespaceCatalog.Builder back = NamespaceCatalog.newBuilder();

    public RestoredCatalog(NamespaceCatalog old, ClusterId cluster, List<Config.MemberConfig> members) {
        NamespaceCatalog.Builder kept = old.toBuilder().clearDrained().clearUnconfirmed();
        old.getNamespacesList().stream()
                .filter(Namespace::getEnding)
                .forEach(each -> Tombstones.delete(kept, each.getId()));
        this.saved = kept.build();
        this.cluster = cluster;
        for (Config.MemberConfig member : members) {
            NodeRoom room = NodeRoom.newBuilder()
                    .setZone(member.zone())
                    .setHeapBytes(HEAP_BYTES)
                    .build();
            int node = member.id().value();
            nodes.put(
                    node,
                    NamespaceNode.newBuilder()
                            .setNode(node)
                            .setUp(true)
                            .setRoom(room)
                            .build());
        }
    }

    /** The entries that can come back, in order. */
    public List<Namespace> saved() {
        return saved.getNamespacesList();
    }

    /** Returns a namespace's new entry, whose group may still change. */
    public Namespace bringBack(Namespace old, String engine, BackupFile backup) throws IOException {
        List<Integer> placed = place(old, backup.info().size());
        Namespace.Builder entry = old.toBuilder()
                .setId(newId(old.getId(), cluster.name()))
                .setEngine(engine)
                .setPhase(Namespace.Phase.FOUNDING)
                .clearReady()
                .clearJoining()
                .clearLeaving()
                .setRestore(describe(old, backup))
                .clearNodes()
                .addAllNodes(placed)
                .setFounder(placed.get(old.getGroup() % placed.size()));
        if (!engine.equals(old.getEngine())) {
            entry.clearSettings();
        } else if (!placed.equals(old.getNodesList())) {
            Providers.engines().named(engine).groupSettings().forEach(entry::removeSettings);
        }

        back.addNamespaces(entry);
        return entry.build();
    }

    /**
     * The ID of a namespace that is restored into a cluster. It tells its new backups from the old ones in the same
     * store.
     */
    public static long newId(long old, String cluster) {
        long hash = Hashing.sha256().hashUnencodedChars(cluster + " " + old).asLong();
        return Math.max(1, hash >>> 1);
    }

    private static NamespaceRestore describe(Namespace old, BackupFile backup) throws IOException {
        return NamespaceRestore.newBuilder()
                .setSha256(ByteString.copyFrom(backup.hash().asByteBuffer()))
                .setSize(Files.size(backup.path()))
                .setSource("namespace %s of cluster %s as of position %s"
                        .formatted(
                                old.getName(),
                                backup.info().cluster(),
                                backup.info().position()))
                .build();
    }

    /** A namespace keeps its nodes if they are all there, and others span no more zones. */
    private List<Integer> place(Namespace old, long bytes) {
        int oddMax = nodes.size() % 2 == 0 ? nodes.size() - 1 : nodes.size();
        List<Integer> best = new Sites(back, List.copyOf(nodes.values()), List.of())
                .place(old, bytes, Math.min(old.getNodesCount(), oddMax));
        List<Integer> before = old.getNodesList();
        List<Integer> placed = nodes.keySet().containsAll(before) && zones(before) >= zones(best) ? before : best;
        ReplicaState size = ReplicaState.newBuilder().setBytes(bytes).build();
        nodes.replaceAll((id, node) -> placed.contains(id)
                ? node.toBuilder().putReplicas(old.getGroup(), size).build()
                : node);
        return placed;
    }

    private long zones(List<Integer> ids) {
        return nodes.values().stream()
                .filter(node -> ids.contains(node.getNode()))
                .map(node -> node.getRoom().getZone())
                .distinct()
                .count();
    }

    public NamespaceCatalog build() {
        NamespaceCatalog.Builder catalog = saved.toBuilder().clearNamespaces();
        for (Namespace old : saved()) {
            if (back.getNamespacesList().stream().noneMatch(each -> each.getGroup() == old.getGroup())) {
                catalog.addNamespaces(old.toBuilder().setReady(true).setPhase(Namespace.Phase.SETTLED));
            }
        }
        boolean isComplete = catalog.getNamespacesCount() == 0;
        NamespaceEdits edits = new NamespaceEdits(List.of());
        for (Namespace entry : back.getNamespacesList()) {
            catalog.addNamespaces(
                    isComplete
                            ? entry
                            : entry.toBuilder()
                                    .setGroup(edits.nextGroup(catalog))
                                    .build());
        }
        return catalog.build();
    }
}
