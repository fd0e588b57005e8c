/**
 * The admin port and the client port of an application.
 *
 * <p>Begin at {@code AdminPort} or {@code ClientPort}.
 *
 * <ul>
 *   <li>Both: {@code PortServer} has the gRPC server, {@code PortSettings} and {@code PortCredentials} TLS and users,
 *       and {@code PortConnections} the limit of connections.
 *   <li>The admin port: {@code AdminSettings}; {@code PortMethods} has the calls with their roles.
 *   <li>The client port: {@code ClientPortSettings}; {@code GroupMethods} begins each {@code ServedCall}, which is a
 *       {@code ServedUnary}, a {@code ServedStream} or a {@code ServedFeed}. {@code GroupCalls} has their messages.
 *       {@code PortMemory} and {@code DecodingThreads} bound what a caller can cost.
 * </ul>
 */
@NullMarked
package io.quorate.admin.port;

import org.jspecify.annotations.NullMarked;
