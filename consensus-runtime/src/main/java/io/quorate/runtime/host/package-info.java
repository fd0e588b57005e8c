/**
 * The host, which runs a protocol core: it provides the threads, the clock, the log, the network
 * and the state machine.
 *
 * <p>Begin at {@link ReplicaEngine}, which an engine's provider creates from an {@link EngineSpec},
 * and go on to {@code CoreLoop}. The module's {@code DESIGN.md} explains the design.
 *
 * <ul>
 *   <li>The loop: {@code Mailbox} queues its work, and lets proposals {@code Linger}. {@code Ticks}
 *       gives it time, and {@code EffectBatch} collects the effects for the {@code HostedLog} and
 *       the {@code Outbox}. {@code Supervisor} stops it after a failure.
 *   <li>Threads: {@link Lanes} are a replica's executors, from {@code ThreadLanes} or from a node's
 *       {@code LanePools}.
 *   <li>Pending requests, with their limits and timeouts: {@code OpenRequests}, {@code
 *       ProposalCapacity}, {@code ProposalTable}, {@code ReadTable}, {@code RequestTable}, {@code
 *       ReadLeases}.
 *   <li>Applying: {@code ApplyPipeline} applies batches, at the pace of {@code ApplyPace}. {@code
 *       GuardedStateMachine} and {@code StallWatch} handle a state machine that fails or hangs.
 *   <li>Snapshots: {@code SnapshotSchedule} decides by the bytes of the log when {@code
 *       SnapshotTaker} takes one, {@code SnapshotTurns} keeps the replicas from doing so at once,
 *       and {@code SnapshotRetry} repeats a failed one. {@code SnapshotSender} sends it to the
 *       {@code SnapshotReceiver} of a lagging peer.
 *   <li>Links: {@code RoundTrip} adapts the timeouts, {@code LivenessProbes} keeps large messages
 *       from hiding a peer, and {@code FailOver} replaces a leader whose connections have closed.
 *   <li>Detecting a wiped or restored disk: {@code BootHandshake}, {@link NodeHandshake}, {@code
 *       KnownBoots}.
 *   <li>On a node with many groups: {@link GroupHost} provides the shared services, {@link
 *       NodeBudget} the shared limits, and {@code GroupSleep} puts idle replicas to sleep.
 *   <li>Reports: {@code StatusBoard} publishes health and events, {@code DiskWatch} reports a
 *       stalled disk, and {@code Counters} has the host's metrics.
 *   <li>An application's code: {@link CallbackThreads} runs its queries, callbacks and {@link
 *       Listeners}, on the threads of a {@link CallbackPool}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.host;

import org.jspecify.annotations.NullMarked;
