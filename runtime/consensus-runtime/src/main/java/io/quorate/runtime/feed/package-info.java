/**
 * The implementation of {@link io.quorate.api.Replica#feed}. Internal.
 *
 * <p>Begin at {@link io.quorate.runtime.feed.Feed}. It takes each command and timer as an {@code Entry} where the
 * sessions execute it, and keeps the latest in a {@code FeedRing}. Each {@code FeedSubscription} reads that ring at its
 * own pace, and has no buffer. The rings of a process share a {@code FeedHeap}.
 */
@NullMarked
package io.quorate.runtime.feed;

import org.jspecify.annotations.NullMarked;
