/**
 * Handles full disks: keeps a reserve of disk space, refuses writes, and transfers leadership to a
 * node with free space.
 */
@NullMarked
package io.quorate.server.disk;

import org.jspecify.annotations.NullMarked;
