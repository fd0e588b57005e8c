/**
 * The implementation of {@link io.quorate.api.Replica#feed}. Internal.
 *
 * <p>Begin at {@link Feed}. It takes each command and timer as an {@link Entry} where the sessions execute it. Each
 * {@link FeedSubscription} reads on its own, and yields to commands by the {@link ReaderPace}.
 *
 * <ul>
 *   <li>The heap: a {@link FeedRing} has the latest events. The rings of a process share a {@link FeedHeap}.
 *   <li>The disk: a {@link FeedArchive} takes {@link Block}s through a {@link WriteQueue}, and stores them in the
 *       {@link Segment}s of its {@link FeedFiles}, which a {@link SegmentReader} reads. They lie in a
 *       {@link FeedFolder}, and the feeds of a node share a {@link FeedSpace}. {@link SyncedSnapshots} wait for them.
 *   <li>The peers, in a {@link FeedExchange}: a {@link Backfill} asks the {@link FeedPeers} for each {@link Gap}, with
 *       {@link FeedMessages}. Their {@link SegmentSender}s answer, and a {@link ReceivedSegment} takes the bytes.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.feed;

import org.jspecify.annotations.NullMarked;
