package io.quorate.server.catalog;

import io.micronaut.context.BeanLocator;
import io.quorate.admin.v1.Namespace;

/**
 * Which namespace a container serves.
 *
 * @param created its entry when the replica was opened, for the fields that never change
 * @param node finds the parts of the node, and of the namespace {@code default}
 */
public record NamespaceHome(Namespace created, Catalog catalog, BeanLocator node) {

    public String name() {
        return created.getName();
    }

    /** Its entry in this node's copy of the catalog; the first one once it is deleted. */
    public Namespace entry() {
        return catalog.known(name())
                .filter(known -> known.getId() == created.getId())
                .orElse(created);
    }
}
