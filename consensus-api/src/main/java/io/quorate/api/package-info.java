/**
 * The contracts between an engine, a transport, a storage and a state machine.
 *
 * <p>The terms are independent of any protocol. A <em>position</em> is an index in a group's
 * sequence of decisions (Raft's log index, a Paxos slot). An <em>epoch</em> numbers a period of
 * leadership (Raft's term, a Paxos ballot). <em>Decided</em> (committed, chosen) means that no
 * failure within the engine's fault model can undo it. Nothing here assumes contiguous replication,
 * a majority, or that there is a leader at all.
 */
@NullMarked
package io.quorate.api;

import org.jspecify.annotations.NullMarked;
