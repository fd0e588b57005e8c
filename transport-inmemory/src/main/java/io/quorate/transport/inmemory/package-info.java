/**
 * A transport between nodes of one process. It copies and queues envelopes, and threads of the receiver deliver them.
 * On demand it loses, delays, duplicates and reorders them.
 */
@NullMarked
package io.quorate.transport.inmemory;

import org.jspecify.annotations.NullMarked;
