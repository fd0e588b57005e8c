/**
 * What a node shows of itself as a whole, and of all its replicas.
 *
 * <ul>
 *   <li>Over HTTP: {@code HttpService}, {@code NodePages}, {@code NamespacePages}, {@code NamespaceMetrics}.
 *   <li>In its status and readiness: {@code NamespaceConcerns}, {@code NamespaceHeap}, {@code NamespaceStartup}.
 * </ul>
 */
@NullMarked
package io.quorate.server.overview;

import org.jspecify.annotations.NullMarked;
