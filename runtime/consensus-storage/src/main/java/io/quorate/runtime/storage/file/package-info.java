/**
 * Ways to write and read a file that the log and the snapshots share. Internal.
 *
 * <p>{@link AtomicFile} replaces a file in one step, {@link IncrementalSync} syncs a large one as it grows,
 * {@link BackgroundSync} does that on another thread, and {@link Ballast} keeps spare space for a full disk.
 */
@NullMarked
package io.quorate.runtime.storage.file;

import org.jspecify.annotations.NullMarked;
