/**
 * Scheduled backups of any group. Internal.
 *
 * <p>The subpackage {@code schedule} makes them at a running node, {@code archive} has their formats, {@code store}
 * keeps them, and {@code restore} reads them.
 */
@NullMarked
package io.quorate.backup;

import org.jspecify.annotations.NullMarked;
