/**
 * {@code quorate status}, and {@code quorate cluster} with a class for each subcommand.
 *
 * <p>Begin at {@link ClusterCommandGroup} and {@code ClusterCommand}, or at {@link StatusCommand}.
 *
 * <ul>
 *   <li>Status: {@code StatusRound} collects the {@link NodeReplies}, and {@code StatusText}, {@code FeedText} and
 *       {@code LinkTable} print them. {@link TopCommand} prints the tables of {@code TopText}.
 *   <li>Members: {@code MemberChangeCommand}, {@code ClusterAddCommand}, {@code ClusterReplaceCommand},
 *       {@code ClusterResizeCommand}, {@code LearnerWait}. {@code ManagedNodes} starts and stops those of a local
 *       cluster.
 *   <li>Whether nodes may stop: {@code ClusterMayStopCommand}, {@code StopVerdict}, {@code ReplicaLags}.
 *   <li>Digests: {@code ClusterDigestCommand}, {@code DigestRounds}, {@code NodeDigests}.
 *   <li>The engine: {@code ClusterSwitchEngineCommand}, {@code EngineText}.
 *   <li>Backups: {@code ClusterBackupCommand}, {@code ArchiveCommand}, {@code ClusterRestoreCommand}.
 *   <li>A lost quorum: {@code ClusterRecoverCommand}, {@code ClusterSalvageCommand}, {@code LossConsent}.
 *   <li>Replicas of namespaces: {@code ClusterMoveCommand}, {@code ClusterRebalanceCommand},
 *       {@code ClusterDrainCommand}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.cluster;

import org.jspecify.annotations.NullMarked;
