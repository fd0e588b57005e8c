/**
 * Handles full disks: keeps a reserve of disk space, refuses writes that add data, transfers
 * leadership to a node with free space, and turns deletions into free space.
 */
@NullMarked
package io.quorate.server.disk;

import org.jspecify.annotations.NullMarked;
