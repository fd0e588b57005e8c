/**
 * Client-side caching: which clients of this node have read which keys, and the messages that tell them of changes.
 * Each event loop serves its own clients.
 *
 * <p>Begin at {@link TrackingTable}.
 */
@NullMarked
package io.quorate.kv.resp.tracking;

import org.jspecify.annotations.NullMarked;
