/**
 * Backups of a group: their file, taking one, salvaging one from the files of stopped nodes, and
 * beginning a new group with one. Internal.
 */
@NullMarked
package io.quorate.runtime.backup;

import org.jspecify.annotations.NullMarked;
