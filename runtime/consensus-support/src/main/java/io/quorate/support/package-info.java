/**
 * What Quorate's modules share besides the contract. It depends on no library. Internal.
 *
 * <p>Begin at {@link OpenParts}, which closes what was opened, and at {@link ThreadSet}, which has the threads of a
 * part.
 *
 * <ul>
 *   <li>Groups: {@link QuorumRule} says who may elect and decide, {@link ReservedGroups} which numbers carry Quorate's
 *       own messages, and {@link SavedCounter} how far a counter skips after a restore.
 *   <li>Calls: a {@link Burst} wakes a thread once for many of them. A {@link Recipient} takes an outcome, and a
 *       {@link SerialSubscription} hands a feed to its subscriber, which {@link TypedFeed} decodes.
 *   <li>Limits: {@link ApplyCost}, {@link RateWindow} and {@link ResultWindow} bound what is in flight.
 *   <li>Forwarded commands: {@link ForwardingHints} tell an engine who waits for them.
 *   <li>Files: {@link SavedText} reads what people save, {@link Reloadable} reads files that change while a node runs,
 *       and a {@link DirectoryLock} keeps a second process out.
 *   <li>The subpackages: {@code session} has sessions and the group's time, {@code net} connections, {@code tls} keys
 *       and certificates, {@code observe} the seam for timers and traces, and {@code library} the check of third-party
 *       libraries.
 * </ul>
 */
@NullMarked
package io.quorate.support;

import org.jspecify.annotations.NullMarked;
