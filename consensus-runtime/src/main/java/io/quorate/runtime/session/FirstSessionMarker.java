package io.quorate.runtime.session;

import io.quorate.api.Storage;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;

/**
 * A metadata record with the position from which a state depends on sessions that are kept in
 * memory. If such a state survives a restart, it has lost them, and must not continue.
 */
final class FirstSessionMarker {

    /** The keys of these records begin above those of the generations' logs and chains. */
    private static final int KEY_BASE = (1 << 30) + (1 << 16);

    private final Storage storage;
    private final int key;

    FirstSessionMarker(Storage storage, int group) {
        this.storage = storage;
        this.key = KEY_BASE + group;
    }

    /** Stores the position durably, unless an earlier call has stored one. */
    void set(long position) {
        if (storage.note(key).isEmpty()) {
            storage.putNote(key, Fields.write(out -> out.writeLong(position)));
        }
    }

    /** Whether a state at this position depends on sessions. */
    boolean isReachedBy(long position) {
        return storage.note(key)
                .filter(note -> Fields.read(note, DataInputStream::readLong) <= position)
                .isPresent();
    }
}
