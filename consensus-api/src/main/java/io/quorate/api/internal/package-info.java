/**
 * What the contract's own classes need, and Quorate's modules share with them. Internal.
 *
 * <p>Begin at {@link DurableFiles}, which writes files that survive a power failure.
 *
 * <ul>
 *   <li>Files: {@link PrivateFiles} keeps other users of the machine out, and {@link Shortage} recognizes a full disk.
 *       A {@link Spool} holds a saved state outside the heap, in a {@link SpoolFolder}.
 *   <li>Limits: {@link OverloadDetector} bounds what waits. A {@link RateLimit} paces uploads, and the transfers of a
 *       {@link TransferBudget}, which share their {@link FastestAnswers}.
 *   <li>Small tools: {@link CommandBoundary}, {@link FutureFailure}, {@link RecentSum}, {@link TypedText}.
 * </ul>
 */
@NullMarked
package io.quorate.api.internal;

import org.jspecify.annotations.NullMarked;
