/**
 * The protocol between clients and nodes: its methods, the interfaces that carry and serve them, and the limits, TLS
 * and batching that all implementations share.
 *
 * <p>The author of a front end begins at {@link KvFrontEndProvider}, and that of a client's protocol at
 * {@link KvProtocol}. The user of a client meets {@link KvSecurity}, {@link KvTls} and {@link KvToken}.
 *
 * <ul>
 *   <li>Calls: {@link KvMethod} lists them. A client sends them over a {@link KvConnection}, and a {@link KvService}
 *       serves them; {@link KvSink}, {@link KvStream}, {@link KvFailure}.
 *   <li>A front end: {@link KvFrontEnd}, {@link FrontEndContext}, and {@link KvNode} for one with commands of its own.
 *       {@link ReplyQueue} batches its replies.
 *   <li>Callers: {@link KvAdmission} authorizes a {@link KvCaller} by its role.
 *   <li>Limits of connections and memory: {@link ClientBudget}, {@link ConnectionLimit}, {@link BufferLimit},
 *       {@link FrontEndLimits}.
 *   <li>A client's connection: {@link PendingCalls}, {@link SharedTimer}, {@link Backoff}, {@link Reach},
 *       {@link Callbacks}.
 * </ul>
 *
 * <p>The subpackages serve Quorate's own front ends: {@code access} has users and rights, {@code batch} calls programs,
 * {@code meter} meters requests, {@code namespace} routes clients, and {@code traffic} has synthetic clients.
 */
@NullMarked
package io.quorate.kv.protocol;

import org.jspecify.annotations.NullMarked;
