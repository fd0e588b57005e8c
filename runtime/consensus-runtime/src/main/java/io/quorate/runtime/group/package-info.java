/**
 * The one assembly of a group, and the operations on it. Begin at {@link io.quorate.runtime.group.Group}. Internal.
 *
 * <ul>
 *   <li>Assembly: {@link GroupBuilder} chooses the parts, and {@link GroupView} shows the group as one replica sees it.
 *   <li>For an application: {@link ApplicationGroup} wraps a group, {@link ApplicationGroupBuilder} chooses its further
 *       parts, and {@code ApplicationAdmin} is its {@link io.quorate.api.GroupAdmin}. An {@link OpenGroup} is such a
 *       group with the parts that its owner closes.
 *   <li>Operations: {@link Administration} runs each as a sequence of {@link Operations}. {@code ForwardedOperations}
 *       takes these to the leader, where {@link LeaderOperations} performs them.
 *   <li>Concerns: {@code LaggingMembers}, {@code LinkConcerns}, {@link RemovalWatch}, {@code SnapshotConcern},
 *       {@code StallConcern}, {@code StalledEngineChange}.
 *   <li>The log: {@link EventLog}, and {@link EventSummary} on a node with many groups.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.group;

import org.jspecify.annotations.NullMarked;
