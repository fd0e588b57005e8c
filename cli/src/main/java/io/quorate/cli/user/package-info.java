/**
 * {@code quorate user} and {@code quorate policy}, which manage the stored users.
 *
 * <p>Begin at {@code UsersCommand}, the base of their subcommands.
 *
 * <ul>
 *   <li>Users: {@link UserCommandGroup}, {@code UserCommand}, and a class for each subcommand, such as
 *       {@code UserAddCommand}.
 *   <li>Policies: {@link PolicyCommandGroup}, {@code PolicyCommand}.
 *   <li>Shared parts: {@code UsersGroup}, {@code GrantOptions}, {@code NewToken}, {@code UserText}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.user;

import org.jspecify.annotations.NullMarked;
