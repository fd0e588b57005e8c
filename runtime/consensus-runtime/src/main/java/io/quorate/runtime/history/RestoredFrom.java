package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.Storage;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Internal: the metadata record with the {@link io.quorate.support.session.ClusterIdentity#origin} of a restored
 * storage, in UTF-8. A storage that joins later has none.
 */
public final class RestoredFrom {

    private static final int KEYS = (1 << 30) + (14 << 16);

    private RestoredFrom() {}

    public static void write(Storage storage, int group, String origin) {
        storage.putNote(KEYS + group, Bytes.utf8(origin));
    }

    /** Empty if the storage has no such record. */
    public static String read(IntFunction<Optional<Bytes>> notes, int group) {
        return notes.apply(KEYS + group).map(Bytes::toUtf8).orElse("");
    }
}
