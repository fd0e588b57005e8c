/**
 * The host, which runs a protocol core: it provides the threads, the clock, the log, the network and the state machine.
 *
 * <p>Begin at {@link ReplicaEngine}, which an engine's provider creates from an {@link EngineSpec}, and go on to
 * {@code CoreLoop}, which assembles the parts. The module's {@code DESIGN.md} explains the design. The parts are in
 * internal packages: {@code loop} runs the core, {@code request} tracks proposals and reads, {@code apply} runs the
 * state machine, {@code snapshot} takes and installs snapshots, {@code link} talks to peers, and {@code thread} has the
 * thread pools.
 *
 * <ul>
 *   <li>Threads: {@link io.quorate.runtime.platform.Lanes} are a replica's executors, from {@code ThreadLanes} or from
 *       a node's {@code LanePools}. {@link Listeners} passes events on. {@link AnswerRoom} bounds the remote queries
 *       that run at once.
 *   <li>Detecting a wiped or restored disk: {@code BootHandshake}, {@link NodeHandshake}, {@code KnownBoots}.
 *   <li>On a node with many groups: {@link GroupHost} provides the shared services, {@link NodeBudget} the shared
 *       limits, {@code TickSkipping} makes short idle times cheap, and {@code GroupSleep} puts idle replicas to sleep.
 *   <li>Watching the parts: {@code StatusBoard} publishes health and events, {@code DiskWatch} reports a stalled disk,
 *       {@code StallWatch} a state machine that hangs, and {@code RoundTrip} adapts the timeouts to the links.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.host;

import org.jspecify.annotations.NullMarked;
