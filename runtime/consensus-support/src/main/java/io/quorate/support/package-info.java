/**
 * Files, threads and limits that Quorate's modules share. It depends on no library, and is not part
 * of the contracts for engines, transports, storages or state machines.
 *
 * <p>Begin at {@link DurableFiles}, which writes files that survive a power failure.
 *
 * <ul>
 *   <li>{@link PrivateFiles} keeps other users of the machine out of files and folders.
 *   <li>{@link Reloadable} reads files that change while a node runs, such as certificates and
 *       tokens.
 *   <li>A {@link Spool} holds a saved state outside the heap, in a {@link SpoolFolder}.
 *   <li>{@link ApplyCost}, {@link RateWindow} and {@link ResultWindow} bound what is in flight, and
 *       {@link OverloadDetector} what waits.
 *   <li>A {@link Recipient} takes the outcome of a call, and a {@link SerialSubscription} hands a
 *       feed to its subscriber.
 *   <li>A {@link RateLimit} paces uploads, and the transfers of a {@link TransferBudget}, which
 *       share their {@link FastestAnswers}.
 *   <li>A {@link ThreadSet} has the threads of a part, and {@link OpenParts} closes parts.
 *   <li>{@link ConnectionLog} keeps stray connections at a gRPC port from flooding the log.
 *   <li>An {@link AddressRace} connects to a host, whose addresses {@link HostLookups} finds.
 *       {@link BlockingSockets} makes its attempts with plain sockets.
 * </ul>
 */
@NullMarked
package io.quorate.support;

import io.quorate.api.internal.TransferBudget;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.api.internal.Spool;
import io.quorate.api.internal.RateLimit;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.support.net.HostLookups;
import io.quorate.api.internal.FastestAnswers;
import io.quorate.api.internal.DurableFiles;
import io.quorate.support.net.ConnectionLog;
import io.quorate.support.net.BlockingSockets;
import io.quorate.support.net.AddressRace;
import org.jspecify.annotations.NullMarked;
