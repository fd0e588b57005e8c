/**
 * Raft as a deterministic state machine, without threads, clocks or I/O.
 *
 * <p>Begin at {@link RaftCore}, which passes each input to the part that handles it. {@code RaftNode} is the state that
 * all roles share, and performs every change of role: {@code Follower}, {@code Candidate} or {@code Leader}.
 * {@code Receiver} handles the messages of other nodes.
 *
 * <p>A new message begins at {@link RaftMessage}, and also needs its place in the engine's codec and in
 * {@code Receiver}.
 *
 * <ul>
 *   <li>Elections: {@code ElectionTimeout} and {@code Eligibility} decide when one starts. {@code Candidate} asks for
 *       pre-votes and votes, {@code Voting} grants or denies them, and {@code Terms} keeps the term and the vote.
 *   <li>Replication: {@code Leader} commits, {@code Replication} sends to all followers, and {@code Progress} is the
 *       state of one. {@code Follower} resolves conflicts and truncates. {@code Decisions} hands committed entries on.
 *   <li>The log: {@code RaftLog} holds it in memory, {@code Journal} writes it as {@code Records}, and {@code Recovery}
 *       reads these at a restart. {@code SnapshotTracker} compacts it.
 *   <li>Reads: {@code Leader} serves them by a read index ({@code ReadQueue}) or by a lease ({@code LeasedReads}).
 *       {@code LeaderView} serves the common rules by which a follower's read or write takes one round trip.
 *   <li>Members: {@code MembershipChanger} changes them and promotes learners; {@code Configurations}, {@code Quorum},
 *       {@code JointQuorum}.
 *   <li>Leadership transfer: {@code LeadershipTransfer}, and by priority {@code PriorityTakeover}.
 *   <li>For tools: {@code StatusReport}, {@link RecordText}, {@link RaftLogFormat}, {@link NewGroup}.
 * </ul>
 */
@NullMarked
package io.quorate.raft.core;

import org.jspecify.annotations.NullMarked;
