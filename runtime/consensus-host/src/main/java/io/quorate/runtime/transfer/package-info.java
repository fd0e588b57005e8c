/**
 * The one way in which a snapshot travels between nodes: to a follower that catches up, to a replica that joins again,
 * after a missed engine change, and for a repair. The receiver requests the bytes. Each of those protocols has only its
 * own messages, a {@link ChunkRequest} and a {@link SnapshotChunk}.
 *
 * <p>To change a replica's download, begin at {@link SnapshotFetcher}.
 *
 * <ul>
 *   <li>The receiver: {@link SnapshotFetcher} decides what to request and when. Its {@link TransferWindow} follows the
 *       link and its {@link IdleRoundTrip}, its {@link TransferTimer} says what is late, and its {@link ChunkWriter}
 *       stores the bytes.
 *   <li>The sender: a {@link ChunkReader} answers the requests for one snapshot, and a {@link SnapshotSource} opens and
 *       closes readers for peers that come unannounced.
 *   <li>The wire: a {@link ChunkRange} is what a request asks for.
 * </ul>
 *
 * <p>Internal: the module does not export this package.
 */
@NullMarked
package io.quorate.runtime.transfer;

import org.jspecify.annotations.NullMarked;
