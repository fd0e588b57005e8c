/**
 * What operators do with namespaces: create, change and delete them, and place their replicas.
 *
 * <p>Begin at {@link NamespaceCalls}, which serves the calls.
 *
 * <ul>
 *   <li>Changes of the catalog: {@link NamespaceEdits}, {@code NamespaceChecks}, {@code EngineCheck},
 *       {@code DeletionCall}, {@code Deletion}.
 *   <li>Where replicas go: {@link MovePlans}, {@code Growth}, {@code GrowthWatch}, {@code Sites}, {@code OwnRoom},
 *       {@code ReplicaHeap}.
 *   <li>What runs: {@link Overviews}. {@link RunningQuorum} says whether a namespace can do without a node, and
 *       {@link NamespaceLoad} how busy it is.
 *   <li>Each node carries a plan out with the package {@code moves}.
 *   <li>Restores: {@link BackupUploads}.
 * </ul>
 */
@NullMarked
package io.quorate.server.placement;

import org.jspecify.annotations.NullMarked;
