/**
 * A change of the transport by rolling restarts, during which a node has two ports. Internal.
 *
 * <ul>
 *   <li>Carrying envelopes: {@link DualTransportProvider} checks a change, and creates a {@link DualTransport}. That
 *       sends along {@link Routes}, one {@link Route} for each peer, and delivers through a {@link MergedListener}.
 *       {@link SecondAddresses} says where the second ports are.
 *   <li>The status: {@link ChangeWatch} exchanges a {@link ChangeNote} with each peer, and {@link ChangeReport} says
 *       which step is safe.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.dual;

import org.jspecify.annotations.NullMarked;
