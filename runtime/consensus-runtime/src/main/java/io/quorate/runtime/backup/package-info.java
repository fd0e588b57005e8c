/**
 * Backups of a group: their file, taking one, salvaging one from the files of stopped nodes, and beginning a new group
 * with one. Internal.
 *
 * <p>Begin at {@link BackupTaker}.
 *
 * <ul>
 *   <li>The file: {@code BackupFormat} defines it, {@link BackupWriter} writes it, {@link BackupFile} verifies it, and
 *       {@link BackupInfo} is its header. A {@link BackupBundle} has several namespaces.
 *   <li>Its state: {@link BackupSource}, {@code StoredState}, {@link LinkedSnapshot}.
 *   <li>Requests: each is a {@code BackupJob}, and those that overlap share their {@code StateCopies}.
 *       {@link BackupSaves} runs those of an application.
 *   <li>A new group: it adopts a {@link StagedBackup} at its start. {@link SetAside} moves a node's former files away.
 *   <li>After a lost quorum: {@link SalvageReplay} builds a state in a {@link SalvageTarget} from
 *       {@link SurvivingLogs}, up to a {@link RestorePoint}.
 *   <li>What the module {@code consensus-backup} implements: {@link BackupSchedulerProvider}, {@link BackupScheduler},
 *       {@link ScheduledBackup}, {@link BackupReporter}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.backup;

import org.jspecify.annotations.NullMarked;
