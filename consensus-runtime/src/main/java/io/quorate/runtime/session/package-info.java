/**
 * The implementation of {@code Replica.submit} (forwarding, retries and deduplication), and of the
 * time, timers and versions of state machines.
 */
@NullMarked
package io.quorate.runtime.session;

import org.jspecify.annotations.NullMarked;
