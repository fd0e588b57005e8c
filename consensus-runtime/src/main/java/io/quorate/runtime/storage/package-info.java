/**
 * The storage: a segmented write-ahead log with group commit, snapshot files, and in-memory
 * versions of both.
 */
@NullMarked
package io.quorate.runtime.storage;

import org.jspecify.annotations.NullMarked;
