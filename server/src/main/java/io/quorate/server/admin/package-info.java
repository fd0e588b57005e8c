/**
 * Administrative calls, and sending the state for backups.
 *
 * <p>Begin at {@link AdminService}. {@code ExportSender} sends a front end's export of one state.
 */
@NullMarked
package io.quorate.server.admin;

import org.jspecify.annotations.NullMarked;
