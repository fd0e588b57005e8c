/**
 * Writes and verifies backup files, and restores a new cluster from them.
 *
 * <p>Begin at {@link LiveBackup} for a backup, and at {@link Restoration} for a restore.
 *
 * <ul>
 *   <li>Files: {@link BackupInput}, {@link BackupOutput}, {@link BackupDownload}.
 *   <li>Scheduled backups: {@link ArchiveOptions}, {@link BackupStore}, {@link OpenArchive}, {@link CommandListing}.
 *   <li>All namespaces: {@link ClusterArchives}, {@link Verification}, {@code Freshness}; for a restore,
 *       {@link ArchivedCluster}, {@link NamespaceChoices}, {@link NamespaceState}, {@link RestorePlan},
 *       {@link RestoreReport}.
 *   <li>Building a state: {@link ServerBackups}, {@link ScratchState}, {@link ScratchFolder}.
 *   <li>After a lost quorum: {@link ClusterSalvage}, {@link FolderRecovery}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.backup;

import org.jspecify.annotations.NullMarked;
