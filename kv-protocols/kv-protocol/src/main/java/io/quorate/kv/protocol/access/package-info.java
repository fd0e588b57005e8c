/**
 * Users, their rights and the audit log, as all client protocols share them. A front end begins at
 * {@link io.quorate.kv.protocol.access.AccessControl}. Internal.
 *
 * <ul>
 *   <li>What a user may do: {@link Rights}, {@link CallerRights}, {@link Grants}, {@link Operators}.
 *   <li>The stored users: {@link UserEditor}, {@link UserRules}, {@link Passwords}, {@link NamespacePrefix}.
 *   <li>The audit log: {@link AuditLog}, {@link AuditEvent}, {@link Refusal}, {@link Requester}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.protocol.access;

import org.jspecify.annotations.NullMarked;
