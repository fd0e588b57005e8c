/**
 * What operators do with namespaces: create, change and delete them, and place their replicas.
 *
 * <p>{@link NamespaceCalls} serves the calls, {@link NamespaceEdits} changes the {@code
 * catalog.Catalog}, and {@link MovePlans} makes the plans of {@code rebalance} and {@code drain}.
 * {@link RunningQuorum} says whether a namespace can do without a node.
 */
@NullMarked
package io.quorate.server.placement;

import org.jspecify.annotations.NullMarked;
