package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StorageContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The data that a storage keeps twice, so that it can be repaired. By default it keeps nothing; see
 * {@link RedundantFiles}.
 */
interface Redundancy {

    Redundancy NONE = new Redundancy() {};

    default boolean isKept() {
        return false;
    }

    /** The storage is about to be read. */
    default void prepare(StorageContext context) throws IOException {}

    /** Throws if a batch is known to have been synced at or after this end of the log. */
    default void checkEnd(Segment last, long at) throws IOException {}

    /** The log was read, and all its batches are durable. */
    default void recovered(Manifest manifest, List<Segment> segments) throws IOException {}

    /** The log of a group is opened, perhaps by another engine than before. */
    default void logOpens(Manifest manifest) throws IOException {}

    /** The reach that the mark is to state. */
    default SyncedMark.Reach reach(long segment, boolean isClosed) {
        return isKept() ? new SyncedMark.Reach(segment, isClosed) : SyncedMark.Reach.UNKNOWN;
    }

    /** Replaces the manifest or a note, as {@link AtomicFile#write} does. */
    default void write(Disk disk, String name, ByteBuffer content) throws IOException {
        AtomicFile.write(disk, name, content);
    }

    /** A record has joined the present batch. */
    default void added(int group, long lsn, Bytes record) {}

    /** The present batch is durable. */
    default void synced(Segment segment, long number, long at, long end) throws IOException {}

    /** The manifest no longer lists a segment. */
    default void released(long segment) throws IOException {}

    /** Another snapshot is about to become current. */
    default void snapshotChanges(int group) throws IOException {}

    /** This snapshot is current and durable. */
    default void snapshotIs(int group, SnapshotInfo snapshot) {}

    default void close() throws IOException {}
}
