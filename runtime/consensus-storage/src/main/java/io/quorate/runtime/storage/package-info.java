/**
 * The storage: a segmented write-ahead log with group commit, snapshot files, and in-memory versions of both.
 *
 * <p>Applications choose {@link WalStorageProvider} or {@link MemoryStorageProvider} by name. To read the code, begin
 * at {@link WalStorage}, which assembles the parts. They are in internal packages: {@code wal} is the log,
 * {@code snapshot} has the snapshot files, {@code damage} finds and repairs damage, {@code memory} is the storage
 * without files, and {@code file} has the ways to write and read a file that all of them share.
 *
 * <ul>
 *   <li>Opening: {@code WalFiles} recovers a folder, and {@code WalInspection} only reads it. {@link SharedStorage}
 *       serves a node with many groups.
 *   <li>Repair: a {@link RepairableStorage} keeps what a repair needs, and {@link DamagedStorage} is the storage under
 *       repair. {@link Holdings} serve the repair of a peer.
 *   <li>Disks: {@link FileDisk} is the real {@link io.quorate.runtime.platform.Disk}. {@code ReadOnlyDisk} and
 *       {@code OverlayDisk} leave the files unchanged, and {@code RereadingDisk} repeats a failed read.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.storage;

import org.jspecify.annotations.NullMarked;
