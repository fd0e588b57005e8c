package io.quorate.runtime.node;

import io.quorate.runtime.backup.StagedBackup;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The groups that begin with a backup on this node, and have not met a peer yet. The node names them to its peers,
 * whose empty replicas then wait: see {@link PeerAdmission}. Thread-safe.
 */
final class PendingRestores {

    private final SharedParts node;
    private final Set<Integer> groups = new ConcurrentSkipListSet<>();

    PendingRestores(SharedParts node) {
        this.node = node;
        groups.addAll(StagedBackup.groupsIn(node.plan().folder()));
        node.catalog().contents().all().stream()
                .filter(replica -> !replica.hasMet() && GroupRestore.isRestored(replica))
                .forEach(replica -> groups.add(replica.group()));
    }

    /** Looks whether a backup has come or gone, before a group is added and after it is removed. */
    void refresh(int group) {
        StoredReplica stored = node.catalog().contents().get(group);
        if (stored == null
                ? Files.exists(new StagedBackup(node.plan().folder(), group).staged())
                : GroupRestore.isRestored(stored)) {
            groups.add(group);
            announce();
        } else {
            groups.remove(group);
        }
    }

    void announce() {
        groups.removeIf(this::hasMet);
        if (!groups.isEmpty()) {
            NodeMessage message = new NodeMessage.Restoring(List.copyOf(groups));
            node.peers().all().forEach(peer -> node.send(peer.id(), message));
        }
    }

    private boolean hasMet(int group) {
        StoredReplica stored = node.catalog().contents().get(group);
        return stored != null && stored.hasMet();
    }
}
