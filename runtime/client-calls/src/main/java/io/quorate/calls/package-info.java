/**
 * What Quorate's clients share, whatever they send and whichever network carries it.
 *
 * <p>Begin at {@link RetryingCall}, which makes the attempts of one {@link Request} of a {@link Client}. Each
 * {@link Failure}, {@link OnUnknownOutcome} and the {@link Retries} decide whether there is another.
 *
 * <ul>
 *   <li>Where calls go: {@link Routes} chooses among the {@link Nodes}, by the silence of each {@link Node}.
 *       {@link Endpoints} checks their addresses.
 *   <li>Whose calls they are: {@link ClusterChoice} keeps a client with one cluster, which a {@code Survey} finds.
 *       {@code PassedOver} names the endpoints that turn the client away, and {@link Refusals} decides when to give up
 *       on them.
 *   <li>{@link SequenceNumbers} numbers the commands of a session.
 *   <li>{@link Resumption} moves a stream of changes to another node.
 *   <li>{@link CallbackQueue} runs the user's callbacks off the event loop.
 * </ul>
 */
@NullMarked
package io.quorate.calls;

import org.jspecify.annotations.NullMarked;
