/**
 * The status of a member of any group, and its recent history. Internal.
 *
 * <p>Begin at {@link MemberReport}, which reports what every group has, and at {@link GroupStatus}, which is the status
 * of an application's replica.
 *
 * <ul>
 *   <li>The commands that a status offers: {@link CommandOptions} completes them for a cluster.
 *   <li>Other parts of a status: {@link BackupReport}, {@link NodeFacts}, {@link DataFiles}, {@link ProcessMemory}, and
 *       the texts of {@link StatusNotes}.
 *   <li>Judgements: {@link Readiness}, {@link ClusterHealth}, {@code MissingVoters}, {@link BackupSummary}.
 *   <li>The last minutes: {@link RecentHistory}, {@code RecentEvents}, {@code RecentSeconds}, {@code LinkLog}.
 * </ul>
 */
@NullMarked
package io.quorate.admin.status;

import org.jspecify.annotations.NullMarked;
