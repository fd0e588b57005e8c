package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * Iterates over a point-in-time view of a column family. Keys compare as unsigned bytes. Methods that need a current
 * entry throw {@link IllegalStateException} if there is none.
 */
public interface KvCursor {

    /** Goes to the smallest key at or above {@code key}, and returns whether there is one. */
    boolean seek(Bytes key);

    /**
     * Goes to the largest key below {@code key}, or to the last key if no {@code key} is given, and returns whether
     * there is such a key.
     */
    boolean seekBelow(Optional<Bytes> key);

    /** Whether the cursor is on an entry. */
    boolean isValid();

    /** Goes to the next key. Only valid on an entry. */
    void next();

    /** Goes to the previous key. Only valid on an entry. */
    void previous();

    /** The key. Only valid on an entry. */
    Bytes key();

    /** The value. Only valid on an entry. */
    Bytes value();
}
