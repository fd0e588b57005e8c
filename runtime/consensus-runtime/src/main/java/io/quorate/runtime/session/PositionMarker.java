package io.quorate.runtime.session;

import io.quorate.api.EngineContext;
import io.quorate.api.Storage;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;

/**
 * A durable metadata record that holds the position at which this replica first applied a command of one particular
 * kind. Each factory method returns the marker for one kind.
 */
final class PositionMarker {

    /**
     * The base of the metadata keys for {@link #firstSession}; the group number is added. The keys of all markers are
     * higher than those that {@code GenerationStorage} uses, so they cannot collide.
     */
    private static final int FIRST_SESSION_KEYS = (1 << 30) + (1 << 16);

    private static final int FIRST_BLANK_KEYS = (1 << 30) + (2 << 16);

    // Storages of 0.5.0 and 0.6.0 have a marker under the keys from (1 << 30) + (9 << 16).
    private static final int FIRST_CALLER_KEYS = (1 << 30) + (12 << 16);

    private final Storage storage;
    private final int key;

    /** The stored position; 0 while there is no record. */
    private volatile long position;

    private PositionMarker(Storage storage, int key) {
        this.storage = storage;
        this.key = key;
        this.position = storage.note(key)
                .map(note -> Fields.read(note, DataInputStream::readLong))
                .orElse(0L);
    }

    /**
     * The marker for the first position at which the state depends on client sessions that are kept in memory. A state
     * that restarts at or after this position without its sessions must not continue.
     */
    static PositionMarker firstSession(EngineContext context) {
        return new PositionMarker(context.storage(), FIRST_SESSION_KEYS + context.group());
    }

    /**
     * The marker for the first applied {@link SessionCommand.Blank}, a no-op whose presence in the log proves that all
     * members understand session commands. A no-op leaves no trace in the state, so this marker preserves the proof.
     */
    static PositionMarker firstBlank(EngineContext context) {
        return new PositionMarker(context.storage(), FIRST_BLANK_KEYS + context.group());
    }

    /** The marker for the first session of a remote caller. */
    static PositionMarker firstCaller(EngineContext context) {
        return new PositionMarker(context.storage(), FIRST_CALLER_KEYS + context.group());
    }

    /** Stores the position durably, unless one is stored. Only the apply thread calls this. */
    void set(long reached) {
        if (!isSet()) {
            storage.putNote(key, Fields.write(out -> out.writeLong(reached)));
            position = reached;
        }
    }

    boolean isSet() {
        return position != 0;
    }

    boolean isReachedBy(long applied) {
        return isSet() && position <= applied;
    }
}
