/**
 * The users of a node. {@link io.quorate.server.users.StoredUsers} keeps those of the replicated
 * state, {@link io.quorate.server.users.Callers} identifies callers by them and by the users file,
 * and {@link io.quorate.server.users.Logins} checks passwords.
 */
@NullMarked
package io.quorate.server.users;

import org.jspecify.annotations.NullMarked;
