/**
 * The parts of the loop that runs a core. Internal.
 *
 * <p>Begin at {@link Mailbox}, which queues the loop's work, and lets proposals {@link Linger}.
 *
 * <ul>
 *   <li>Time: {@link Ticks} says when ticks are due, and {@link Sleep} which of them the core gets, by the
 *       {@link NodeContact} with its peers.
 *   <li>Effects: {@link EffectBatch} collects those of the core, and {@link HostedLog} carries out those for the log.
 *   <li>The other parts of the host reach the loop through {@link Loop}, and stop it through {@link Supervisor}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.host.loop;

import org.jspecify.annotations.NullMarked;
