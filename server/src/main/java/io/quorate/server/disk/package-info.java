/**
 * Full disks: the reserve, the refusal of writes, and the transfer of leadership to a node with
 * free space.
 */
@NullMarked
package io.quorate.server.disk;

import org.jspecify.annotations.NullMarked;
