/**
 * The users of a node. {@link io.quorate.server.users.StoredUsers} keeps those of the replicated state,
 * {@link io.quorate.server.users.CallerLookup} identifies callers by them and by the users file, and
 * {@link io.quorate.server.users.Logins} checks passwords.
 *
 * <p>Begin at {@link NodeAccess}, which is what front ends see.
 *
 * <ul>
 *   <li>The stored users: {@link UsersProgram} stores them, {@code UserUpdates} changes them within their
 *       {@code Confinement}, keeping a {@code LastOperator}, and {@link UserIndex} looks them up. {@link CurrentUsers}
 *       brings a node's copy up to date.
 *   <li>Which namespace a client belongs to: {@link NamespaceLookup}, {@code CredentialPrefixes}. {@code LoginNotice}
 *       tells all nodes when to refuse unknown names.
 *   <li>Threads: {@code UserThreads}, {@code Turns}.
 * </ul>
 */
@NullMarked
package io.quorate.server.users;

import org.jspecify.annotations.NullMarked;
