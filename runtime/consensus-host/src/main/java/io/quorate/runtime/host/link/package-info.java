/**
 * What the host sends to its peers beside the core's messages. Internal.
 *
 * <p>{@link HostMessages} defines those messages. {@link Outbox} batches all messages, and holds those that need a
 * sync. {@link LivenessProbes} keeps large messages from hiding a peer, and {@link FailOver} replaces a leader whose
 * connections have closed.
 */
@NullMarked
package io.quorate.runtime.host.link;

import org.jspecify.annotations.NullMarked;
