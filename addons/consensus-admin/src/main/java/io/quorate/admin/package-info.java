/**
 * Serves the {@code quorate} command and the cluster page for any group.
 *
 * <p>The subpackage {@code port} is an application's admin port, {@code access} checks the callers, and {@code service}
 * answers them. {@code status} builds a member's status, {@code json} prints it, and {@code page} serves it over HTTP.
 */
@NullMarked
package io.quorate.admin;

import org.jspecify.annotations.NullMarked;
