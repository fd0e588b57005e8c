/**
 * The implementation of {@link io.quorate.api.Replica#submit} (forwarding, retries and deduplication), and of the time,
 * timers and versions of state machines.
 *
 * <p>Begin at {@link ReplicaSessions}, which joins the two sides.
 *
 * <ul>
 *   <li>Sending: {@code Submitter} sends each {@code Submission} within a {@code ClientSession}, over the {@code Route}
 *       to the leader's {@code SessionProposer}. {@code RetryTimer} decides when to retry, and {@code OwnCommands}
 *       reports the commands that this replica applies.
 *   <li>Applying: {@code Deduplicator} lets each {@code SessionCommand} take effect once, and {@code IdempotencyKeys}
 *       remembers the callers' own keys. {@code MemorySessions} and {@code DurableSessions} store both with the state,
 *       as {@code SessionRows}. {@code KeptResults} bounds the results that sessions keep, and the excess waits among
 *       the {@code SpilledResults}.
 *   <li>Failures: {@link Undo} takes back a {@link Step} that has failed. Once the package {@code verdict} has made it
 *       a {@link RejectedCommand}, {@code SkippedSteps} keeps it from the state machine.
 *   <li>Time and timers: {@code ReplicatedContext} is what a state machine sees. {@code PeerClocks} estimates the
 *       group's time, {@code Stamper} adds it to commands, and {@code TimerWatch} fires the timers of the
 *       {@code TimerTable}. In a test, a {@link ManualClock} replaces the estimate.
 *   <li>Versions: {@code Versioning} and {@code VersionExchange} keep the {@code VersionTable} true, and
 *       {@code VersionCheck} refuses a command until all members have its version. {@code CodecCheck} has the
 *       {@code OtherVersions} decode it first, by {@code CodecCalls}. {@code StoreUpgrades} proposes the migrations of
 *       a store once all members have them.
 *   <li>Positions and the feed have packages of their own, {@code position} and {@code feed}.
 *   <li>Remote callers: {@link CallerRelay} turns each {@link CallerCommand} into one of the {@code CallerAttempts},
 *       once {@code CallerSupport} allows it. {@code CallerOrder} refuses those behind a missing one, and
 *       {@code ResultGate} lets them wait for room. {@code CallerSessions} applies their sessions, which
 *       {@code CallerIds} and {@code SessionTickets} tie to a user. {@link ClientAddresses} tells where they can call,
 *       and {@code CallerShare} leaves room for the application.
 *   <li>Timers and traces: {@code ObservedExecutions} observes each command that is executed, within the trace that
 *       {@code TracedCommands} has kept for it.
 *   <li>Reading stored data without the state machine: {@link SubmittedCommands}, {@link SnapshotTime}.
 *   <li>Applying a log without a replica, in tests: {@link StandaloneState}. A test that watches a state on disk does
 *       so through a {@link StoreWrapper}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.session;

import org.jspecify.annotations.NullMarked;
