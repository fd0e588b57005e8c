/**
 * Snapshots on disk. Internal.
 *
 * <p>Begin at {@link FileSnapshotStore}, and at {@link SnapshotFormat} for the bytes.
 *
 * <ul>
 *   <li>Writing: {@link FileDraft} writes a replica's own snapshot, and {@link IncomingSnapshot} a peer's, which it can
 *       resume. {@link SnapshotRoom} bounds the space of both.
 *   <li>Snapshots that consist of files: {@link CheckpointWriter} copies them, {@link CheckpointFiles} shares them, and
 *       {@link SnapshotExport} makes one stream of them for peers.
 *   <li>Damage: {@link SnapshotScrub} looks for it. Readers ({@link HeldSnapshot}, {@link CheckpointExport}) report it
 *       to the store's {@code foundDamaged}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.storage.snapshot;

import org.jspecify.annotations.NullMarked;
