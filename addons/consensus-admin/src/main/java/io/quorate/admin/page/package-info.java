/**
 * The cluster page and the other HTTP paths of a member of any group. Internal.
 *
 * <p>Begin at {@link Pages}, which has the paths. The cluster page itself is {@code index.html} and {@code cluster.js}
 * in this package's resources.
 *
 * <ul>
 *   <li>HTTP: {@link HttpFrontEnd}, {@link Request}, {@link Reply}. {@code HttpToken} reads the token of a request.
 *   <li>The member that is shown: {@link ShownNode}, and its health {@code Probes}. For an application:
 *       {@link ApplicationPages}, {@code ShownReplica}, {@link MetricsPage}.
 *   <li>The data of the page's cards: {@code ClusterPages} builds it from the {@code ClusterWatch}, with
 *       {@code PastJson} for the plots, {@code Advice}, and the {@link OperatorCommands} that it offers.
 * </ul>
 */
@NullMarked
package io.quorate.admin.page;

import org.jspecify.annotations.NullMarked;
