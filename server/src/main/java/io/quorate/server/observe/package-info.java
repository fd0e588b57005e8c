/**
 * The pages of a replica over HTTP: health, metrics, status, and the cluster page.
 *
 * <p>Begin at {@link ReplicaPages}, which has the paths that only a server has, and at {@code Metrics}.
 *
 * <ul>
 *   <li>Serving: {@code NodeView}, {@code TopPage}, {@code ServerCommands}.
 *   <li>Metrics: {@code EngineValues}, {@code RequestMetrics}.
 *   <li>The log: {@code ConcernLog} logs the node's concerns.
 * </ul>
 */
@NullMarked
package io.quorate.server.observe;

import org.jspecify.annotations.NullMarked;
