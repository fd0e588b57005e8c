/**
 * Conformance kits for transports: abstract JUnit classes that authors extend.
 *
 * <p>Begin at {@link TransportTck}, which every transport must pass.
 *
 * <ul>
 *   <li>Between processes: {@link NetworkTck} breaks connections, and {@link HostsTck} names and addresses.
 *   <li>With TLS: {@link TlsTransportTck}, {@link TlsTck}.
 *   <li>For tests of your own: {@link TransportRig}.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.transport;

import org.jspecify.annotations.NullMarked;
