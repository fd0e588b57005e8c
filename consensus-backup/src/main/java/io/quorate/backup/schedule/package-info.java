/**
 * What a running node does for backups. Begin at {@code GroupBackup}: {@code Recorder} writes
 * applied commands to the {@code Spool}, and {@code LogUploader} uploads them; {@code
 * SnapshotSchedule} decides when {@code SnapshotUpload} and {@code Retention} run. Nodes coordinate
 * only through the store. Internal.
 */
@NullMarked
package io.quorate.backup.schedule;

import org.jspecify.annotations.NullMarked;
