/**
 * Connections to other hosts. Internal.
 *
 * <p>An {@link AddressRace} connects to a host, whose addresses {@link HostLookups} finds. {@link BlockingSockets}
 * makes its attempts with plain sockets. {@link ConnectionLog} keeps stray connections at a gRPC port from flooding the
 * log.
 */
@NullMarked
package io.quorate.support.net;

import org.jspecify.annotations.NullMarked;
