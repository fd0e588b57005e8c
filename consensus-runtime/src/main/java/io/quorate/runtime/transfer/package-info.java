/**
 * Transfers a snapshot between nodes in chunks that the receiver requests. A node that missed an
 * engine change and a node under repair both run a {@link
 * io.quorate.runtime.transfer.SnapshotFetcher} against a peer's {@link
 * io.quorate.runtime.transfer.SnapshotSource}, each with the messages of its own protocol. A
 * lagging follower gets its snapshot through separate code in the host, whose loop must not wait
 * for the disk; it has the same window, timer and checks on chunks.
 *
 * <p>Internal: the module does not export this package.
 */
@NullMarked
package io.quorate.runtime.transfer;

import org.jspecify.annotations.NullMarked;
