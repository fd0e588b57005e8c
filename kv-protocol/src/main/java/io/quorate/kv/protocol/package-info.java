/**
 * The protocol between clients and nodes: its methods, the interfaces that carry and serve them,
 * and the limits, TLS and batching that all implementations share.
 */
@NullMarked
package io.quorate.kv.protocol;

import org.jspecify.annotations.NullMarked;
