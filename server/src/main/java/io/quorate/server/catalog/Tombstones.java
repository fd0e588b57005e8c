package io.quorate.server.catalog;

import com.google.common.collect.Iterables;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.NodeId;

/** What a catalog keeps of deleted namespaces. */
public final class Tombstones {
    private Tombstones() {}

    /** Replaces an entry with its tombstone; does nothing if the catalog has no such entry. */
    public static void delete(NamespaceCatalog.Builder catalog, long id) {
        int index = Iterables.indexOf(catalog.getNamespacesList(), each -> each.getId() == id);
        if (index >= 0) {
            Namespace entry = catalog.getNamespaces(index);
            catalog.removeNamespaces(index).putDeleted(entry.getGroup(), id);
            if (entry.getPortsCount() == 0) {
                catalog.putDeletedNames(entry.getGroup(), entry.getName());
            }
        }
    }

    /** Whether clients of an earlier namespace may reach a new one, by its name or at a port. */
    public static boolean mayHaveHadClients(NamespaceCatalog catalog, String name) {
        return catalog.hasRestoredGroups()
                || catalog.getDeletedMap().keySet().stream()
                        .anyMatch(group ->
                                catalog.getDeletedNamesOrDefault(group, name).equals(name));
    }

    /** Whether a group was deleted while a node was out of reach, which may have served it since. */
    public static boolean wasAbsent(NamespaceCatalog catalog, int group, NodeId node) {
        return catalog.containsUnconfirmed(group)
                && catalog.getUnconfirmedOrThrow(group).getAbsentList().contains(node.value());
    }
}
