/**
 * The keys of an application's config and their checks, for plain Java, Spring and the {@code quorate} command.
 *
 * <p>Begin at {@link ReplicaReading}. A new key goes into {@link ApplicationKeys}, and then into
 * {@link ReplicaBuilders} or {@link ClientReading}.
 *
 * <ul>
 *   <li>Replicas: {@link ReplicaSchema} has all keys, {@code ReplicaPorts} the admin port and the client port, and
 *       {@link NodeFolders} the folders.
 *   <li>Clients: {@link ClientSchema} and {@link ClientReading}. They must load no class of the runtime.
 *   <li>Both: {@code ApplicationSchema} has the members and the advice for unknown keys, {@code TlsTable} the files of
 *       TLS; {@link Port} finds addresses.
 * </ul>
 */
@NullMarked
package io.quorate.config.application;

import org.jspecify.annotations.NullMarked;
