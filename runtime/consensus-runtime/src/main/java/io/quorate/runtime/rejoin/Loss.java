package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.history.HistoryStore;
import java.util.Optional;

/**
 * What is left in the folder of a replica that must rejoin.
 *
 * @param history the ID of the history in which it has lost data; empty if only the peers can tell
 * @param hasData false if the storage is new, or that of an interrupted rejoin
 * @param begun the join point whose state an interrupted rejoin was fetching
 */
public record Loss(Optional<String> history, boolean hasData, Optional<JoinPoint> begun) {

    public static final Loss OF_UNREADABLE_FOLDER = new Loss(Optional.empty(), true, Optional.empty());

    /** The key of the metadata record that has {@link #begun}, or no bytes. */
    private static final int KEY = (1 << 30) + (13 << 16);

    /** Reads a storage on which nothing runs yet. */
    public static Loss of(Storage storage, HistoryStore store) {
        if (store.interruptedJoin().isPresent()) {
            return new Loss(
                    store.id(),
                    false,
                    storage.note(KEY).filter(note -> !note.isEmpty()).map(JoinPoint::decode));
        }
        boolean hasData = !store.isEmpty() || storage.snapshots(0).current().isPresent();
        return new Loss(store.id(), hasData, Optional.empty());
    }

    /** Whether an interrupted rejoin has left a snapshot or a log, on which no engine may run. */
    public static boolean hasPartOfState(Storage storage) {
        return storage.snapshots(0).current().isPresent()
                || storage.note(KEY).filter(Bytes::isEmpty).isPresent();
    }

    /** Call it before the new storage gets a log. It forgets {@link #begun}. */
    static void markPartOfState(Storage storage) {
        storage.putNote(KEY, Bytes.EMPTY);
    }

    /** Stores {@link #begun}. */
    static void record(JoinPoint begun, Storage storage) {
        storage.putNote(KEY, begun.encode());
    }

    /** This loss, in that history. */
    public Loss in(Optional<String> id) {
        return new Loss(id, hasData, begun);
    }
}
