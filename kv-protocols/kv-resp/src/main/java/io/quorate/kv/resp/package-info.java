/**
 * Serves clients that speak RESP, the Redis protocol.
 *
 * <p>Begin at {@code RespFrontEnd}, and then at {@code Connection}.
 *
 * <ul>
 *   <li>Accepting: {@code ListeningPort}, {@code AcceptedConnections}, {@code CertificateWait}, {@code Connections},
 *       {@code HalfClosureEpoll}.
 *   <li>Requests and replies: {@code RequestReader}, and {@code RequestDecoder}, which parses and has the size limits;
 *       {@code Backlog}, {@code Memory}.
 *   <li>Namespaces: {@code Namespaces}, and {@code ConnectionRelay} and {@code RelayedClient} for one at another node.
 * </ul>
 *
 * <p>A request goes on to the subpackage {@code command}, through {@code batch}, and into {@code program}, which alone
 * runs in the state machine. {@code event} carries the program's events back to {@code subscriber} (pub/sub),
 * {@code blocking} (blocking commands) and {@code tracking} (client-side caching). {@code enrolment} registers this
 * front end with the program, {@code acl} translates users, and {@code tunnel} carries connections between nodes.
 * {@code migrate} and {@code traffic} are clients.
 */
@NullMarked
package io.quorate.kv.resp;

import org.jspecify.annotations.NullMarked;
