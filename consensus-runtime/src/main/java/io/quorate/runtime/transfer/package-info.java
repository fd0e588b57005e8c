/**
 * Transfers a snapshot between nodes in chunks that the receiver requests. A node that missed an
 * engine change and a node under repair both run a {@link
 * io.quorate.runtime.transfer.SnapshotFetcher} against a peer's {@link
 * io.quorate.runtime.transfer.SnapshotSource}, each with the messages of its own protocol. The
 * host's catch-up of a lagging follower keeps several chunks in flight, and shares only the timer
 * and the chunk rules.
 *
 * <p>Internal: the module does not export this package.
 */
@NullMarked
package io.quorate.runtime.transfer;

import org.jspecify.annotations.NullMarked;
