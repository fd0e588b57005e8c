/**
 * When a running replica takes, sends and installs snapshots. Internal.
 *
 * <p>Begin at {@link Snapshots}. {@link SnapshotSchedule} decides by the bytes of the log when {@link SnapshotTaker}
 * takes one, {@link SnapshotTurns} keeps the replicas from doing so at once, and {@link SnapshotRetry} repeats a failed
 * one. {@link SnapshotSender} sends it to the {@link SnapshotReceiver} of a lagging peer, through
 * {@link io.quorate.runtime.transfer}. The groups of a node take turns through {@link Permits}.
 */
@NullMarked
package io.quorate.runtime.host.snapshot;

import org.jspecify.annotations.NullMarked;
