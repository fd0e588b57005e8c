/**
 * The seam through which calls are timed and traced. It knows no library for either. Internal.
 *
 * <p>Begin at {@link Observers}, which each replica, node, client port and remote client has.
 *
 * <ul>
 *   <li>The code of a call reports through an {@link ObservedCall}: its {@link ObservedKind}, each {@link CallStep},
 *       and its {@link CallOutcome}.
 *   <li>Metrics implement {@link CallRecorder}, and read {@link PortLevels}. A {@link MetricsPageProvider} shows them
 *       at an admin port.
 *   <li>Traces implement {@link CallTracer} and {@link TracePlace}, and cross the network as {@link TraceHeaders}.
 * </ul>
 */
@NullMarked
package io.quorate.support.observe;

import org.jspecify.annotations.NullMarked;
