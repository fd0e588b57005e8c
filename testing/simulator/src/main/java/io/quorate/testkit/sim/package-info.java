/**
 * The deterministic simulator: a whole cluster in one thread and in virtual time, with a network that loses messages
 * and disks that lose data, replayed bit for bit from one seed. For authors of engines.
 *
 * <p>Begin at {@link Simulation}, which takes {@link SimOptions} and gives a {@link SimReport}. An engine adds its
 * {@link ClusterInvariant}, and a {@link SimulatedEngine} for {@code quorate sim}. A {@link SimApplication} or a
 * {@link SimServer} runs an application's code in the worlds.
 *
 * <ul>
 *   <li>A world: {@code World}, {@code SimTimeline}, {@link SimRandom}, {@code Trace}; its {@code SimCluster}, with a
 *       {@code SimNode} and a {@code SimProcess} for each member.
 *   <li>Its surroundings: {@code SimNetwork}, {@link SimDisk}, torn writes in {@code SimFile}, the clients of
 *       {@code SimWorkload}, and the {@code Operator}.
 *   <li>Faults: {@code Nemesis} injects crashes, partitions and the other kinds of {@link Fault}, at the rates that
 *       {@code Swarm} draws. {@code DiskDamage} damages disks, and {@code ChangingEngines} changes the engine.
 *   <li>Checks: {@code Oracle} has the invariants across nodes, and {@link RecoveryRule} the rules for recovery, as on
 *       slow disks. The package {@code testkit.history} checks linearizability and transactions.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.sim;

import org.jspecify.annotations.NullMarked;
