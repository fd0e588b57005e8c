/**
 * A transport over long-lived TCP connections, in Thrift's framed compact protocol, with batching
 * and optional mutual TLS.
 */
@NullMarked
package io.quorate.transport.thrift;

import org.jspecify.annotations.NullMarked;
