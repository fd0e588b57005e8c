/**
 * The subscribers of one node, and the delivery of messages to them. Each event loop serves its own subscribers; other
 * threads only count them.
 *
 * <p>Begin at {@link Subscriptions}, which gets its events from the {@code event.EventFeed}. {@link SubscriberCounts}
 * keeps the numbers of subscribers in the replicated state.
 */
@NullMarked
package io.quorate.kv.resp.subscriber;

import org.jspecify.annotations.NullMarked;
