package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The string of one key during one command, which reads and writes parts of it. A key that does not exist counts as
 * empty. The string is the value of its {@link Entry}, or else has {@link Extents}.
 */
public final class StoredString {

    /** The size of the parts in which a command goes through a long range. */
    public static final int PART_BYTES = Extents.LARGE_BYTES;

    /** A write to a part of a longer string turns it into extents. */
    private static final int EDITED_BYTES_MAX = 4 << 10;

    private final Database db;
    private final Bytes key;
    private final boolean exists;
    private final Bytes original;
    private @Nullable Extents extents;

    /** The value of the entry with the writes so far; null before the first. */
    private byte @Nullable [] edited;

    private boolean hasWrittenExtents;
    private int size;

    /** Opens the entry of a key, which must be a string. */
    public StoredString(Database db, Bytes key, @Nullable Entry entry) {
        this.db = db;
        this.key = key;
        this.exists = entry != null;
        this.original = entry != null && entry.type() == Type.STRING ? entry.value() : Bytes.EMPTY;
        this.extents = entry != null && entry.type() == Type.LONG_STRING ? new Extents(db.view(entry)) : null;
        this.size = extents == null ? original.size() : extents.size();
    }

    public boolean exists() {
        return exists;
    }

    public int size() {
        return size;
    }

    private Bytes inline() {
        return edited == null ? original : Bytes.wrap(edited);
    }

    /** The whole string in one piece. */
    public Bytes whole() {
        if (extents != null) {
            // Its reader may make a copy.
            db.budget().checkMemory(0, 2L * size);
        }
        return read(0, size);
    }

    /** Reads a range, whose bytes beyond the end are zero. The result is valid until the next write. */
    public Bytes read(int from, int to) {
        if (extents != null) {
            db.budget().spend((to - from) / 4);
            return extents.read(from, to);
        } else if (to <= size) {
            return inline().slice(from, to);
        }
        byte[] range = new byte[to - from];
        inline().slice(Math.min(from, size), size).copyTo(range, 0);
        return Bytes.wrap(range);
    }

    /** Reads a range for a reply. */
    public Pieces forReply(int from, int to) {
        if (extents != null) {
            db.budget().checkReplySize(to - from);
        }
        Pieces pieces = new Pieces();
        for (int at = from; at < to; at += PART_BYTES) {
            pieces.add(read(at, Math.min(to, at + PART_BYTES)));
        }
        return pieces;
    }

    /** Writes the string as a reply, or nil if the key does not exist. */
    public Reply writeTo(Reply reply) {
        return extents == null ? reply.bulk(exists ? inline() : null) : reply.bulkOf(forReply(0, size));
    }

    /** Pads the string with zeros to at least this size. Throws if that exceeds the limit. */
    public void extendTo(long newSize) {
        db.checkSizeLimits(key, newSize);
        if (newSize > size) {
            write((int) newSize - 1, Bytes.wrap(new byte[1]));
        }
    }

    /** Writes at an offset, which may be beyond the end. The command must then {@link #save}. */
    public void write(int offset, Bytes patch) {
        long newSize = Math.max(size, (long) offset + patch.size());
        if (extents != null || (newSize > EDITED_BYTES_MAX && db.all().has(Fix.LONG_STRINGS))) {
            db.checkSizeLimits(key, newSize);
            writableExtents().write(offset, patch);
            if (patch.isEmpty()) {
                db.touch(key);
            }
        } else {
            if (edited == null || newSize > size) {
                byte[] copy = new byte[(int) newSize];
                inline().copyTo(copy, 0);
                edited = copy;
            }
            patch.copyTo(edited, offset);
        }
        size = (int) newSize;
    }

    private Extents writableExtents() {
        if (extents == null) {
            extents = new Extents(db.newTree(key, Type.LONG_STRING));
            extents.write(0, inline());
        } else if (!hasWrittenExtents) {
            extents = new Extents(db.tree(key, Type.LONG_STRING));
        }
        hasWrittenExtents = true;
        return extents;
    }

    public boolean hasChanged() {
        return hasWrittenExtents || (edited != null && !original.equals(inline()));
    }

    /** Stores the writes, and publishes a key-space event. The key keeps its deadline. */
    public void save(String event) {
        if (extents == null) {
            db.update(key, inline());
        }
        db.announce(EventClass.STRING, event, key);
    }
}
