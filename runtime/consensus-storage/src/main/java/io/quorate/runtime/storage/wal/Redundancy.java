package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StorageContext;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.file.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Hooks through which a storage maintains the redundant data that a repair needs. The default methods keep nothing;
 * {@code RedundantFiles} is the real implementation.
 */
public interface Redundancy {

    Redundancy NONE = new Redundancy() {};

    default boolean isKept() {
        return false;
    }

    /** Called before the storage is read, to restore damaged metadata files from their copies. */
    default void prepare(StorageContext context) throws IOException {}

    /** Throws if a synced batch is known to exist at or after the apparent end of the log. */
    default void checkEnd(Segment last, long at) throws IOException {}

    /** Called after recovery, when all batches of the log are durable. */
    default void recovered(Manifest manifest, List<Segment> segments) throws IOException {}

    /** Called when a group's log is opened, possibly by another engine than before. */
    default void logOpens(Manifest manifest) throws IOException {}

    /**
     * The highest segment that may have been written to, and whether the log was shut down cleanly, to store in the
     * {@link SyncedMark} for a later repair. It is unknown if this storage keeps no redundant data.
     */
    default SyncedMark.UpperBound upperBound(long segment, boolean isClosed) {
        return isKept() ? new SyncedMark.UpperBound(segment, isClosed) : SyncedMark.UpperBound.UNKNOWN;
    }

    /** Replaces the manifest or a metadata record, as {@link AtomicFile#write} does. */
    default void write(Disk disk, String name, ByteBuffer content) throws IOException {
        AtomicFile.write(disk, name, content);
    }

    /** Called when a record is added to the current batch. */
    default void added(int group, long lsn, Bytes record) {}

    /** Called when the current batch is durable. */
    default void synced(Segment segment, long number, long at, long end) throws IOException {}

    /** Called some time after the manifest has stopped listing a segment; at the latest at close. */
    default void released(long segment) throws IOException {}

    /** Called before another snapshot becomes current. */
    default void snapshotChanges(int group) throws IOException {}

    /** Called when a snapshot is current and durable. */
    default void snapshotIs(int group, SnapshotInfo snapshot) {}

    default void close() throws IOException {}
}
