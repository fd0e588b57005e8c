/**
 * The key-value service of a node: the database, replicated or not, and its calls and streams.
 *
 * <p>Begin at {@link DatabaseService}, which handles the calls, and go on to {@link ReplicatedDatabase}.
 *
 * <ul>
 *   <li>Writes: {@link CommandConversion} converts a request, {@link CommandCheck} checks its size, {@link WriteScreen}
 *       and {@link WriteGate} may refuse or hold it, a {@link CallBound} limits its growth, and {@code Outcomes} and
 *       {@link Failures} convert the answer.
 *   <li>Batches of the front ends of all nodes: {@code BatchMerger} decides when they are merged, and
 *       {@link BatchWrites} makes the command. At a follower, {@code OwnReplies} may answer first.
 *   <li>Reads: {@code SharedReads} batches linearizable ones, and {@code RangeStream} serves a scan;
 *       {@code ExpiryReads}, {@code HoldDeadline}.
 *   <li>Watches: {@link Watches}, {@code Watch}, and {@code WatchReplies}, which fills the fields of events.
 *   <li>Simulated faults: {@link FaultyDatabase}, {@code InjectedFaults}.
 * </ul>
 */
@NullMarked
package io.quorate.server.kv;

import org.jspecify.annotations.NullMarked;
