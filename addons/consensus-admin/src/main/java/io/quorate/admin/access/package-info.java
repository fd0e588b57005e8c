/**
 * Who may call a port: its users, their tokens and certificates, and their roles.
 *
 * <p>Begin at {@link Guard}, which finds the {@link User} of a {@link Caller} and checks its role.
 *
 * <ul>
 *   <li>Users: {@link Users}, {@link UserLookup}. {@link UsersText} is the format of their file, and {@link UsersFile}
 *       reloads it.
 *   <li>Credentials: {@code Credential}, {@link TokenText}. {@link CredentialConcerns} reports those that expire or are
 *       unusable.
 *   <li>Addresses: {@link AdminAccess} says from where operators may call.
 * </ul>
 */
@NullMarked
package io.quorate.admin.access;

import org.jspecify.annotations.NullMarked;
