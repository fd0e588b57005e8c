package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Unit;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The stamps that WATCH compares, for one database.
 *
 * <p>WATCH must detect a key that was created and then removed, although no entry is left. So deleting a key, or giving
 * it a deadline, writes the store's current version to a row called a removal marker. All keys share 65,536 markers by
 * hash, so the markers need no garbage collection.
 *
 * @param resetVersion the store's version at the database's last flush or swap; 0 if there was none
 */
record Stamps(Databases all, int database, long resetVersion) {

    Bytes of(Bytes key, @Nullable Entry entry) {
        long state = entry != null
                ? entry.version()
                : -all.meta()
                        .get(markerKey(key))
                        .map(item -> item.value().getLong(0))
                        .orElse(0L);
        return Bytes.wrap(ByteBuffer.allocate(Unit.Watch.STAMP_BYTES)
                .putLong(resetVersion)
                .putLong(state)
                .array());
    }

    void markRemoval(Bytes key) {
        ByteBuffer version =
                ByteBuffer.allocate(Long.BYTES).putLong(all.context().version());
        all.meta().put(markerKey(key), Bytes.wrap(version.array()));
    }

    private Bytes markerKey(Bytes key) {
        long hash = Entry.hashOf(key) + database;
        return Bytes.wrap(new byte[] {'r', (byte) (hash >>> Byte.SIZE), (byte) hash});
    }
}
