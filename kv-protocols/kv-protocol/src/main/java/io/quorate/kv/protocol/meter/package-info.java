/**
 * Meters the requests of clients, for all protocols. A front end begins at
 * {@link io.quorate.kv.protocol.meter.RequestMeter}. Internal.
 *
 * <ul>
 *   <li>One request: {@link MeteredRequest}, {@link RequestKind}, {@link RequestOutcome}.
 *   <li>Counts and times: {@link CommandMeter}, {@link Durations}, {@link Distribution}.
 *   <li>Slow requests: {@link SlowLog}, {@link SlowRequest}, {@link Culprit}.
 *   <li>The busiest commands, clients and keys: {@link RecentLoad}, {@code BusiestItems}, {@link Tally}.
 *       {@link StoredKeys} has those of the state.
 *   <li>Metrics: {@link NodeMetrics}, {@link MetricsText}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.protocol.meter;

import org.jspecify.annotations.NullMarked;
