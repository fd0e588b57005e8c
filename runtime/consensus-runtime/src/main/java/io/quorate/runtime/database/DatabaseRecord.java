package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The metadata record in which a replica remembers its database. Each change is durable when its method returns.
 * Thread-safe. Internal.
 *
 * @hidden
 */
public final class DatabaseRecord {

    /** The group's number is added. */
    private static final int KEYS = (1 << 30) + (10 << 16);

    private static final int VERSION = 1;

    private final Storage storage;
    private final int key;

    /** The marks that this replica has written. The ID of a history may change after its start. */
    private final List<Bytes> marks = new ArrayList<>();

    /** From this position on, the database has a mark, unless it was just restored. */
    private long markedFrom = Long.MAX_VALUE;

    /** The position of the last restored snapshot, and its mark; empty bytes for none. */
    private long restoredAt;

    private Bytes restoredMark = Bytes.EMPTY;

    /** The position of a snapshot that is being restored, whose mark is not known yet; or 0. */
    private long restoringAt;

    /** The data with which this replica has begun as a founder. */
    private volatile Optional<Origin> origin = Optional.empty();

    private DatabaseRecord(Storage storage, int group) {
        this.storage = storage;
        this.key = KEYS + group;
    }

    /** Whether the storage is that of a state on disk, which may have had data at position 0. */
    public static boolean existsIn(Storage storage, int group) {
        return storage.note(KEYS + group).isPresent();
    }

    /** Reads the record. It is not stored before its first change, or {@link #create}. */
    static DatabaseRecord in(Storage storage, int group) {
        DatabaseRecord record = new DatabaseRecord(storage, group);
        try {
            return storage.note(record.key)
                    .map(note -> Fields.read(note, record::read))
                    .orElse(record);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Invalid(
                            "the metadata record of this replica's database cannot be read: " + e.getMessage())
                    .asException();
        }
    }

    synchronized void create() {
        if (storage.note(key).isEmpty()) {
            store();
        }
    }

    /**
     * Whether this replica may have left a database at this position with this mark.
     *
     * @param mark empty bytes for none
     */
    synchronized boolean knows(long position, Bytes mark) {
        return (mark.isEmpty() ? position < markedFrom : marks.contains(mark))
                || (position == restoredAt && mark.equals(restoredMark))
                || (position == restoringAt && position > 0);
    }

    /** Call it before the mark is written. */
    synchronized void addMark(Bytes mark) {
        if (!marks.contains(mark)) {
            marks.add(mark);
            store();
        }
    }

    synchronized boolean isMarked() {
        return markedFrom != Long.MAX_VALUE;
    }

    synchronized void markedFrom(long position) {
        markedFrom = position;
        store();
    }

    synchronized void beginRestore(long position) {
        restoringAt = position;
        store();
    }

    synchronized void endRestore(long position, Bytes mark) {
        restoringAt = 0;
        restoredAt = position;
        restoredMark = mark;
        store();
    }

    /** Never blocks. */
    Optional<Origin> origin() {
        return origin;
    }

    synchronized void beginWith(Origin confirmed) {
        store(Optional.of(confirmed));
        origin = Optional.of(confirmed);
    }

    private void store() {
        store(origin);
    }

    private void store(Optional<Origin> begun) {
        storage.putNote(key, Fields.write(out -> {
            out.writeByte(VERSION);
            out.writeInt(marks.size());
            for (Bytes mark : marks) {
                Fields.bytes(out, mark);
            }
            out.writeLong(markedFrom);
            out.writeLong(restoredAt);
            Fields.bytes(out, restoredMark);
            out.writeLong(restoringAt);
            Origin.write(out, begun);
        }));
    }

    private DatabaseRecord read(DataInputStream in) throws IOException {
        int version = in.readByte();
        if (version != VERSION) {
            throw new IllegalArgumentException("it has version " + version + ", not " + VERSION);
        }
        for (int left = Fields.count(in); left > 0; left--) {
            marks.add(Fields.bytes(in));
        }
        markedFrom = in.readLong();
        restoredAt = in.readLong();
        restoredMark = Fields.bytes(in);
        restoringAt = in.readLong();
        origin = Origin.read(in);
        return this;
    }
}
