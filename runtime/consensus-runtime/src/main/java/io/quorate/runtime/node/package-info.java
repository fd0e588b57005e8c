/**
 * A node that hosts many groups over one transport, one log and shared threads. Applications use it through
 * {@link io.quorate.api.ReplicaNode}.
 *
 * <p>Begin at {@link GroupNode}, which adds and removes groups. {@link NodeStart} starts it on real files and threads,
 * and {@link NestedNode} beside a single replica.
 *
 * <ul>
 *   <li>One group: {@code HostedGroup}, which is a {@code HostedApplication} or a {@code HostedServerGroup}, with its
 *       views of the node, {@code GroupStorage}, {@code GroupTransport} and {@code SharedHost}. It begins by a
 *       {@code GroupFounding} or a {@code GroupRestore}, once its {@code GroupBootstrap} has heard the voters in a
 *       {@code Rollcall}.
 *   <li>What the node stores about its groups: {@code GroupCatalog}, {@code StoredReplica}, {@code Lineage}.
 *       {@link SharedRepair} repairs the storage, and {@link StoppedNode} reads it for tools.
 *   <li>Work for all groups, in the {@code NodeLoop}: {@code WakeScheduler} wakes sleeping groups,
 *       {@code LeaderBalancer} spreads the leaders, and {@code LogBudget} bounds the log. Each wake-up is a
 *       {@code GroupTurn} in the {@code WakeWindow}.
 *   <li>Between nodes: {@code GroupFrame}, {@code NodeMessage}, {@code PeerNodes}, {@code PeerAdmission},
 *       {@code PendingRestores}. A {@code PeerOutbox} sends the {@code GroupMessage}s of one pass as a {@code Bundle}.
 *   <li>Joining, and changing members: {@code MemberRequests}, and at the leader {@code MemberChanges}.
 *   <li>Taking the place of a lost node: {@code NodeReplacement} runs a {@code GroupTakeover} for each group, with the
 *       {@code LostNode}, its {@code LeaderContact} and the {@code InheritedRoles}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.node;

import org.jspecify.annotations.NullMarked;
