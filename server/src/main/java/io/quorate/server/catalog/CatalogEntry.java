package io.quorate.server.catalog;

import io.quorate.admin.v1.Namespace;
import java.util.Optional;

/**
 * Follows the entry of one further namespace in this node's copy of the catalog.
 *
 * @param created the entry when the replica was opened, for the fields that never change
 */
public record CatalogEntry(Namespace created, LocalCatalog catalog) {
    public String name() {
        return created.getName();
    }

    /** Empty once the namespace is deleted, even if another has taken its name. */
    public Optional<Namespace> listed() {
        return catalog.known(name()).filter(known -> known.getId() == created.getId());
    }

    /** The present entry; the first one once the namespace is deleted. */
    public Namespace get() {
        return listed().orElse(created);
    }
}
