/**
 * Handles full disks: keeps a reserve of disk space, refuses writes that add data, transfers leadership to a node with
 * free space, and turns deletions into free space.
 *
 * <p>Begin at {@code DiskFullPolicy}, which decides what a leader does.
 *
 * <ul>
 *   <li>Measuring: {@link DiskMonitor} checks the {@code Volume}, and {@code Reserve} decides when it is low or full.
 *       {@code ShortageWatch} asks the log and the store, and {@code SnapshotWatch} checks the room for snapshots.
 *   <li>At the leader: {@link DiskFullGuard} applies the policy, and {@code FullDiskScreen} lets through the commands
 *       that lead out.
 *   <li>Getting space back: {@code SpaceRecovery}, {@code HistoryFlush}.
 * </ul>
 */
@NullMarked
package io.quorate.server.disk;

import org.jspecify.annotations.NullMarked;
