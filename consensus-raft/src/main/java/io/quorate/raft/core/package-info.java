/**
 * Raft as a deterministic state machine, without threads, clocks or I/O.
 *
 * <p>{@code RaftCore} is the entry point, and passes each input to the part that handles it. {@code
 * RaftNode} is the state that all roles share, and performs every change of role: {@code Follower},
 * {@code Candidate} or {@code Leader}. {@code Receiver} handles the messages of other nodes.
 */
@NullMarked
package io.quorate.raft.core;

import org.jspecify.annotations.NullMarked;
