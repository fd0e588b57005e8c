/**
 * The logic of the remote client, in bytes. It has no threads, clock or sockets but those of its {@link ClientHost}, so
 * the simulator runs it too.
 *
 * <p>Begin at {@link GroupClient}, of which {@link Groups} has one for each group.
 *
 * <ul>
 *   <li>Commands: each {@code Command} waits in the {@code CommandQueue}, gets its number from the {@code Session}, and
 *       is sent and retried by the {@code Pipeline}, at its {@code Pace}. Its outcome goes to a {@link Receiver}.
 *   <li>{@code Discovery} finds the members and the leader, and {@link FeedReader} follows the feed.
 *   <li>{@code PortCalls} retries a {@link PortMethod} at each {@code PortNode}, over its {@link Connection}, which may
 *       fail with {@link NoAnswer}. {@code Silence} tells a lost replica from a busy one.
 * </ul>
 */
@NullMarked
package io.quorate.client.group;

import org.jspecify.annotations.NullMarked;
