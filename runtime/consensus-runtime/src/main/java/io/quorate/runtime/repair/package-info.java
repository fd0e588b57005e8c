/**
 * Detects damage in a storage, and repairs it with commands and snapshots from peers.
 *
 * <p>Begin at {@link Repair}, which has the steps. A node with one group enters through {@link RepairableGroup}, and
 * {@code start.ReplicaStart} repairs until it can start.
 *
 * <ul>
 *   <li>At the damaged node: {@code RepairPlan} lists the records of the repaired log, and {@code PeerSearch} asks the
 *       peers for what is {@code Missing}.
 *   <li>In a shared storage: {@link LogGaps} marks the log of one group, and a {@link GapRepair} completes it while the
 *       others run.
 *   <li>At its peers: {@code RepairSource} answers.
 *   <li>Between them: {@link RepairLink}, {@code RepairMessage}, {@code RepairCodec}.
 *   <li>Finding damage while a node runs: {@link Scrubber} schedules the checks, such as {@code damage.LogScrub}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.repair;

import org.jspecify.annotations.NullMarked;
