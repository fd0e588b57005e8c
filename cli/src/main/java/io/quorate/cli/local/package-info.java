/**
 * Creates the folders of clusters, and manages the background processes of their nodes.
 *
 * <p>Begin at {@link ClusterFolder}, with which {@code quorate up} starts nodes.
 *
 * <ul>
 *   <li>A new cluster: {@link NewCluster}, {@code NewClusterToml}, {@link NewPorts}, {@code NewUsers},
 *       {@link NodeCertificates}.
 *   <li>Its members: {@link FolderMembers}, {@code NewAddresses}.
 *   <li>Its processes: {@link NodeJvm}, {@link ServerLaunch}, {@code PidFile}, {@link ServerOutput},
 *       {@link ExitReason}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.local;

import org.jspecify.annotations.NullMarked;
