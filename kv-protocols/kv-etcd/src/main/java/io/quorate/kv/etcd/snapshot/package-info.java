/**
 * Writes and reads etcd's snapshot files, which are databases of bbolt.
 *
 * <p>{@link SnapshotExport} writes, and {@link SnapshotFile} reads.
 */
@NullMarked
package io.quorate.kv.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
