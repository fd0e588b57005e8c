/**
 * Building blocks for cores of leader-based protocols: heartbeats, elections, leases, priorities and log retention, as
 * plain arithmetic on ticks. The package uses no clock, thread or I/O. Each protocol defines its own quorums.
 *
 * <p>Begin at the part that your protocol needs:
 *
 * <ul>
 *   <li>Heartbeats, and idle groups: {@link HeartbeatPace}, {@link CommitNotice}, {@link IdleTicks}.
 *   <li>Elections: {@link ElectionBackoff} lengthens the timeouts after failed ones. {@link Priority} and
 *       {@link TakeoverPause} decide which node should lead.
 *   <li>Reads: {@link FastestQuorum} chooses whom a leader asks to confirm them.
 *   <li>One round trip at a follower: {@link WaitingFollowers} is the leader's part, and {@link ForwardedReads} and
 *       {@link EarlyCommit} are the follower's.
 *   <li>Read leases: {@link LeaderLease}, {@link LeasePromise}, {@link LeaseSettings}.
 *   <li>The log: {@link SnapshotInterval} counts the positions between snapshots. {@link LogTail} and
 *       {@link CatchUpLog} keep entries for lagging peers.
 *   <li>Links: {@link LinkQueue} and {@link LinkWindow} bound what is on its way to a peer by its delay. The groups of
 *       a node share its {@link LinkLength}.
 *   <li>Progress: {@link CatchUpWatch} says when a member has caught up, and {@link DiskProgress} when a disk has
 *       stalled.
 *   <li>Membership changes: {@link VotesLeft} says whether enough voters remain.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.core;

import org.jspecify.annotations.NullMarked;
