/**
 * What a running node does for backups. Begin at {@code GroupBackup}: {@code Recorder} writes applied commands to the
 * {@code CommandSpool}, and {@code LogUploader} uploads them; {@code UploadSchedule} decides when
 * {@code SnapshotUpload} and {@code Retention} run. Nodes coordinate only through the store. Internal.
 *
 * <ul>
 *   <li>Setup: {@link SchedulerProvider}, {@code BackupSettings}, and the threads of the {@code BackupThreads}, with
 *       {@code LogThreads}. A {@code MarkedFolder} refuses an unmounted disk.
 *   <li>Removed replicas: {@code LeftSpools} uploads their commands to where a {@code SpoolLabel} says.
 *   <li>Limits: {@code SpoolSpace} for the local disk, {@code BatchMemory} for the heap, and {@code UploadPace} for the
 *       network.
 *   <li>Progress: {@code Frontier} says how far the archive can be restored, and {@code HeartbeatUploader} records how
 *       far the groups have got.
 * </ul>
 */
@NullMarked
package io.quorate.backup.schedule;

import org.jspecify.annotations.NullMarked;
