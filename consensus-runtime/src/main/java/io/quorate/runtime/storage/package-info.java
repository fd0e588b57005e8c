/**
 * The storage: a segmented write-ahead log with group commit, snapshot files, and in-memory
 * versions of both.
 *
 * <p>Applications choose {@link WalStorageProvider} or {@link MemoryStorageProvider} by name. To
 * read the code, begin at {@link WalStorage}, and at {@code WalFormat} for the bytes.
 *
 * <ul>
 *   <li>Writing the log: {@code CommitLane} is the group commit, and {@code LogWriter} writes its
 *       batches. {@code WalLog}, {@code GroupLog} and {@code RecordIndex} are the part of one
 *       group. {@link SharedStorage} serves a node with many groups.
 *   <li>Its files: {@code SegmentFiles} creates and reuses the segments that the {@code Manifest}
 *       lists. {@code LogMaintenance} decides when they are reclaimed, and {@code Relocation} frees
 *       the oldest. A {@code NoteFile} holds a metadata record.
 *   <li>After a crash: {@code WalRecovery} reads the log, and {@code LogScan} tells a torn write
 *       from damage, with the {@code SyncedMark}.
 *   <li>Snapshots: {@code FileSnapshotStore} keeps them in the {@code SnapshotFormat}, and {@code
 *       IncomingSnapshot} resumes a transfer. Readers ({@code HeldSnapshot}, {@code
 *       CheckpointExport}) report a damaged one to the store's {@code foundDamaged}.
 *   <li>Snapshots that consist of files: {@code CheckpointWriter} copies them, {@code
 *       CheckpointFiles} shares them, and {@code SnapshotExport} makes one stream of them for
 *       peers.
 *   <li>Damage: {@code LogScrub} and {@code SnapshotScrub} find it, and {@code FolderWatch} the
 *       loss of all files. A {@link RepairableStorage} keeps the {@code RedundantFiles} that a
 *       repair needs. {@link DamagedStorage}, {@code LogSurvey} and {@code LogRewrite} serve the
 *       repair, and {@link Holdings} that of a peer.
 *   <li>Disks: {@link Disk} is the contract, and {@link FileDisk} the real one; {@code
 *       ReadOnlyDisk} and {@code OverlayDisk} leave the files unchanged.
 *   <li>A full disk: {@code Ballast}, sized by {@link FileDisk}, keeps spare space for the log's
 *       files, and {@code SnapshotRoom} bounds the snapshots.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.storage;

import org.jspecify.annotations.NullMarked;
