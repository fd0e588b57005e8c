/**
 * Multi-Paxos as a deterministic state machine, without threads, clocks or I/O.
 *
 * <p>Begin at {@link PaxosCore}. It connects the parts, and passes each input to the part that handles it.
 * {@code Receiver} does that for messages.
 *
 * <p>A new message begins at {@link PaxosMessage}, and also needs its place in the engine's codec and in
 * {@code Receiver}. The parts share the {@code NodeState}, and {@code Roles} has the node's role.
 *
 * <ul>
 *   <li>Phase 1: {@code ElectionTimer} decides when a node campaigns, and {@link Ballot} with which number.
 *       {@code PreparePhase} runs it, and {@code Candidate} has its state, from which gaps are filled with no-ops.
 *   <li>Phase 2: {@code Proposer} proposes within a {@code Leadership}, and {@code Broadcast} sends. {@code Flights}
 *       counts the acceptances, and {@code MissedProposals} finds what to resend.
 *   <li>The acceptor: {@code Acceptor} has the promise and the votes, {@code Voting} answers requests, and
 *       {@code Support} decides who may get a promise.
 *   <li>Learning: {@code Learner}, and {@code CatchUp}, by which a lagging node fetches chosen values.
 *   <li>The log: {@code SlotTable} in memory, and {@code Records} on disk.
 *   <li>Reads: {@code Reads}, {@code ReadRounds}, {@code QuorumReads}. {@code LeaderView} serves the common rules by
 *       which a follower's read or write takes one round trip.
 *   <li>Members: {@code MemberChange} changes them and promotes learners; {@code Configurations}. {@link Quorums}
 *       implements the kinds of {@link io.quorate.support.QuorumRule}.
 *   <li>Leadership transfer: {@code LeadershipTransfer}, and by priority {@code PriorityTakeover}.
 *   <li>For tools: {@code StatusReport}, {@link RecordText}, {@link PaxosLogFormat}, {@link NewGroup}.
 * </ul>
 */
@NullMarked
package io.quorate.paxos.core;

import org.jspecify.annotations.NullMarked;
