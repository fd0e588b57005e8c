/**
 * The write-ahead log. Internal.
 *
 * <p>Begin at {@link CommitLane}, which is the group commit, and at {@link WalFormat} for the bytes.
 *
 * <ul>
 *   <li>Writing: {@link LogWriter} writes the batches. {@link WalLog}, {@link GroupLog} and {@link RecordIndex} are the
 *       part of one group.
 *   <li>The files: {@link SegmentFiles} creates and reuses the segments that the {@link Manifest} lists.
 *       {@link LogMaintenance} decides when they are reclaimed, and {@link Relocation} frees the oldest. A
 *       {@link NoteFile} holds a metadata record, and {@link FolderWatch} notices the loss of all files.
 *   <li>After a crash: {@link WalRecovery} reads the log, and {@link LogScan} tells a torn write from damage, with the
 *       {@link SyncedMark}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.storage.wal;

import org.jspecify.annotations.NullMarked;
